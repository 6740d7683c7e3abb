# Two of five replicas are given up. Their nodes return when one has been replaced, and the other is still being copied.
#
# Why this exists: one move replaces both, and only its second half is needless.
format: 1
name: return-during-a-second-copy
about: A replica that returns is kept, although its repair has already replaced another one.
seeds: {count: 3, first: 1}
run: {warmup: 15s, until: 180s}
nodes: {count: 7, config: {act: on-events, recover_after: 10s, mass_failure_percent: 50}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3 n4 n5
brokers: {bandwidth: 10MB/s}
timeline:
  - {at: 19s, direct: pause}
  - {at: 20s, for: 100s, crash: [n4, n5]}
  - {at: 40s, direct: resume}
expect:
  always: [returned-replica-kept]
  eventually:
    - {partitions: replicated, within: 10s, after: 170s}
  measure: {moves: == 1}
