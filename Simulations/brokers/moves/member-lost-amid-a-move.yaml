# A partition moves off two drained nodes, and one of the copies is slow. Meanwhile a member that stays is paused.
#
# Why this exists: any lost member of a change counted as a copy that never ends. So the move was cancelled, and the paused
# member lost its replica without the usual delay.
format: 1
name: member-lost-amid-a-move
about: A change is not given up because a member is away that stays and holds everything.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 160s}
nodes:
  count: 5
  config: {recover_after: 10m, report_patience: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 200MB}
brokers: {like: kafka, report: 1s, election: 2s, bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, direct: pause}
  - {at: 71s, direct: {drain: n1}}
  - {at: 72s, direct: {drain: n3}}
  - {at: 75s, broker-slow: {nodes: n5, factor: 4x}}
  - {at: 80s, direct: resume}
  - {at: 85s, for: 60s, pause: n2}
expect:
  always: [recovery-after-delay, no-harm]
  eventually:
    - {replicas: 0, at: n3, within: 60s, after: 80s}
