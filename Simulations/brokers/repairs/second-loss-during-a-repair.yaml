# Two of a stream's five servers die, and are given up one after the other.
#
# Why this exists: the first repair's reassignment still lists the second server. Cancelling it for that would only begin
# the same copy again, so a long one would never end.
format: 1
name: second-loss-during-a-repair
about: A repair keeps its copy when another replica of the stream is given up.
seeds: {count: 3, first: 1}
run: {warmup: 15s, until: 180s}
nodes: {count: 7, config: {act: on-events, recover_after: 10s, mass_failure_percent: 50}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3 n4 n5
brokers: {like: nats, keeps_dead: true, bandwidth: 10MB/s}
timeline:
  - {at: 20s, crash: [n4, n5]}
expect:
  always: [progress-kept]
  eventually:
    - {partitions: replicated, within: 10s, after: 170s}
  measure: {moves: == 2}
