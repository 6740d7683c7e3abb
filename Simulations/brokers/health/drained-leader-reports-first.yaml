# A drained leader reports the end of a small reassignment seconds before the other replicas do. Slow links stand for slow polls.
#
# Why this exists: their last reports showed the new replica behind, so health failed during a drain of busy Kafka brokers.
format: 1
name: drained-leader-reports-first
about: Health holds when a drained leader is the first to report the end of a reassignment.
seeds: {count: 4, first: 1}
run: {warmup: 60s, until: 110s}
nodes: {count: 4, config: {act: on-events, probe_interval: 30s, probe_timeout: 14s}}
voters: [n1]
topics: |
  logs/0 4MB n1 n2 n3
brokers: {like: kafka, bandwidth: 300kB/s}
timeline:
  - {at: 62s, for: 45s, latency: {way: "* -> n1", value: 9s}}
  - {at: 65s, direct: {drain: n1}}
expect:
  measure: {unhealthy: "== 0"}
