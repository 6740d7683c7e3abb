# For a cluster whose agents serve HTTPS. Prometheus scrapes them by IP address, so each certificate must list its agent's.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [rules.yml]

scrape_configs:
  - job_name: muster
    scheme: https
    tls_config: {ca_file: ca.crt}
    # Without this token, the metrics have the ranks of the hottest partitions instead of their names.
    authorization: {type: Bearer, credentials_file: api-read.token}
    http_sd_configs:
      # Two agents, in case one is down. A target that both name is scraped once. The token is that of `api.read_token_file`.
      - url: https://192.0.2.11:7947/v1/sd/prometheus
        authorization: {type: Bearer, credentials_file: api-read.token}
        tls_config: {ca_file: ca.crt}
      - url: https://192.0.2.12:7947/v1/sd/prometheus
        authorization: {type: Bearer, credentials_file: api-read.token}
        tls_config: {ca_file: ca.crt}
    relabel_configs:
      - {source_labels: [__meta_muster_cluster], target_label: cluster}
      - {source_labels: [__meta_muster_member], target_label: member}
      - {source_labels: [__meta_muster_domain], target_label: domain}
