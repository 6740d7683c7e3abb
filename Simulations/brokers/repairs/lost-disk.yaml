# A broker restarts with an empty disk. Its node stays healthy, and its groups still count on it.
#
# Why this exists: an operator replaces a disk, or mounts the wrong one. The replica keeps its vote but has no data, so one
# more fault takes the group's majority. It becomes a learner again and copies the data. But its broker knows nothing of the
# replica, and has to be told again.
format: 1
name: lost-disk
about: The replicas that a broker lost with its disk are copied back to it.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 3, size: 5MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, broker-restart: {n4: lose}}
expect:
  always: [quorum-kept, one-change-per-partition, plan-settles, everything-explained]
  eventually:
    - {partitions: replicated, within: 90s, after: 70s}
  measure:
    false_deaths: "== 0"
