# A broker returns with an empty disk. Its reports grow page by page while its replicas are rebuilt, and packets are lost.
#
# Why this exists: whenever a new page was announced before it arrived, the other replicas waited for recover_after again.
format: 1
name: empty-disk-fills-page-by-page
about: The replicas of a lost disk wait for recover_after once.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 160s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 2s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 50ms}}, loss: 10%}
timeline:
  - {at: 40s, broker-restart: {n4: lose}}
expect:
  eventually:
    - {partitions: replicated, within: 105s, after: 45s}
