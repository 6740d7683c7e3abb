# Applications write, so sizes and traffic change all the time. An operator reads a proposal for four minutes, and then
# approves it.
#
# Why this exists: a proposal that is made again for each change of a figure is another one by the time it is approved.
format: 1
name: proposal-can-be-read
about: A proposal stands while the cluster changes little.
seeds: {count: 3, first: 1}
run: {warmup: 200s, until: 900s}
nodes:
  count: 5
  config: {act: on-events, balance: load}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 60, replicas: 2, size: 500MB, traffic: 1MB/s, skew: 20x, swing: 50%, day: 6h}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 300s, approve: {after: 240s}}
expect:
  eventually:
    - {says: it proposes, within: 60s, after: 200s}
  measure:
    objections: "== 0"
    moves: ">= 50"
