# A long copy stalls for less than `stall_after`. Just before it resumes, the receiver's polls become late.
#
# Why this exists: the last timely poll shows a stall. If the time of the late polls counted, the running copy would be given up.
format: 1
name: copy-stalls-before-late-polls
about: The time of late polls does not count towards a stall.
run: {warmup: 20s, until: 330s}
nodes: {count: 4, config: {act: on-events, stall_after: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1500MB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s, snapshots: true}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {at: 40s, for: 30s, broker-fault: {nodes: n4, how: replica-stalls}}
  - {at: 66s, for: 90s, adapter-slow: {nodes: n4, polls: 9s}}
expect:
  always: [progress-kept]
  eventually:
    - {replicas: 0, at: n3, within: 290s, after: 30s}
  measure: {failed_moves: "== 0"}
