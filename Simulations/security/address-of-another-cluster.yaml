# A member dies, and its address goes to a member of another cluster, which has the same key and the same seeds by mistake.
#
# Why this exists: addresses are reused, in Kubernetes within seconds. Redis and Valkey clusters have merged in this way
# (#6174, #7287), and so have three Consul clusters with thousands of nodes (#260), and Loki and Mimir (#6187). The old
# members keep probing the address, and the new process contacts their seeds. Neither side may accept the other as a member.
# Therefore the authentication tag of every packet covers the cluster's name.
format: 1
name: address-of-another-cluster
about: Two clusters with one key, one address and the same seeds do not merge.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 15s, until: 200s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, stranger: {at: n5, cluster: staging}}
  # The same without the key, at an address that was never used before.
  - {at: 60s, stranger: {cluster: production, key: k7}}
expect:
  always: [no-resurrection, only-owner-raises-incarnation, self-never-accused, events-match-views, datagrams-conserved]
  never:
    - {member: healthy, is: dead}
    - {member: "n[9-10]", is: alive, at: "n[1-8]"}
    - {member: "n[1-8]", is: alive, at: "n[9-10]"}
  eventually:
    - {member: n5, is: dead, at: healthy, within: 30s, after: 20s}
    - {members: 7, at: healthy, within: 1s, after: 190s}
    - {members: 1, at: "n[9-10]", within: 1s, after: 190s}
  measure:
    healthy_false_suspicions: "== 0"
    dropped_auth: ">= 10"
    dropped_unknown_key: ">= 5"
