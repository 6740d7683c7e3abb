# Sixty partitions differ twentyfold in size and in traffic. They begin on two of five brokers. Then one broker joins,
# and one is drained and uncordoned.
#
# Why this exists: even counts left the fullest broker at 1.66 times the mean.
format: 1
name: load-is-balanced
about: Bytes, traffic and the leaders' traffic end within a tenth of the mean.
seeds: {count: 3, first: 1}
run: {until: 1200s}
nodes:
  count: 5
  config: {balance: load, balance_after: 3m}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 60, replicas: 2, size: 500MB, traffic: 1MB/s, skew: 20x}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 500s, join: 1}
  - {at: 700s, direct: {drain: n4}}
  - {at: 900s, direct: {uncordon: n4}}
expect:
  eventually:
    - {says: it proposes, within: 60s, after: 0s}
    - {replicas: "== 0", at: [n3, n4, n5], within: 5s, after: 170s}
  measure:
    # Balancing begins above 110, and a published figure may be 3 % off.
    load_peak: "<= 113"
