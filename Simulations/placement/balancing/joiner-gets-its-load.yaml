# With the settings of `muster init`, an operator approves the first proposal. Later a broker joins.
#
# Why this exists: the plan for the joiner also exchanged replicas between the other nodes. These moves needed an approval,
# and without them the fullest broker stayed above 1.10 times the mean.
format: 1
name: joiner-gets-its-load
about: A broker that joins gets its share of the bytes without an approval.
seeds: {count: 3, first: 1}
run: {until: 600s}
nodes:
  count: 6
  config: {act: on-events, balance: load}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 46, replicas: 2, size: 400MB, skew: 50x}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, approve: {}}
  - {at: 300s, join: 1}
expect:
  measure:
    load_peak: "<= 110"
