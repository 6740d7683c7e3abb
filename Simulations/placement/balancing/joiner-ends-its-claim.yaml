# Muster balances by load, and the traffic swings. Two of six brokers hold everything. The drain of one is taken back.
#
# Why this exists: that broker's claim allowed any balancing at once. With NATS, each plan found further moves between the other servers,
# so the claim did not end, and streams moved back and forth.
format: 1
name: joiner-ends-its-claim
about: A broker that has replicas gets its share, and the others wait until balancing is due.
seeds: {count: 2, first: 1}
run: {warmup: 100s, until: 300s}
nodes:
  count: 6
  config: {act: always, balance: load}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 46, replicas: 2, size: 400MB, skew: 50x, traffic: 1MB/s, swing: 30%}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, direct: {drain: n2}}
  - {at: 124s, direct: {uncordon: n2}}
expect:
  measure:
    moves: "<= 20"
