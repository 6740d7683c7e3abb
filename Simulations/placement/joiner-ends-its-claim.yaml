# Muster balances by load, and the traffic swings. A broker joins while two of the six others hold everything.
#
# Why this exists: the joiner's claim allowed any balancing at once. With NATS, each plan found further moves between the other servers, so
# the claim did not end, and streams moved back and forth.
format: 1
name: joiner-ends-its-claim
about: A broker that joins gets its share, and the others wait for their turn.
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
  - {at: 120s, join: 1}
expect:
  measure:
    moves: [">= 8", "<= 40"]
