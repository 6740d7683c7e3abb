# For a cluster whose agents have `api.listen` set. Prometheus gets the addresses of all agents from any one of them.
# This file uses plain HTTP. For agents with a certificate, use prometheus-tls.yml.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [rules.yml]

scrape_configs:
  - job_name: muster
    # Without this token, the metrics have the ranks of the hottest partitions instead of their names.
    authorization: {type: Bearer, credentials_file: api-read.token}
    http_sd_configs:
      # Two agents, in case one is down. A target that both name is scraped once. The token is that of `api.read_token_file`.
      - url: http://192.0.2.11:7947/v1/sd/prometheus
        authorization: {type: Bearer, credentials_file: api-read.token}
      - url: http://192.0.2.12:7947/v1/sd/prometheus
        authorization: {type: Bearer, credentials_file: api-read.token}
    relabel_configs:
      - {source_labels: [__meta_muster_cluster], target_label: cluster}
      - {source_labels: [__meta_muster_member], target_label: member}
      - {source_labels: [__meta_muster_domain], target_label: domain}
