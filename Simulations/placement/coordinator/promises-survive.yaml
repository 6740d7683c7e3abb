# A coordinator is cut off. Another one takes over and then crashes for good. The voter that promised it its epoch restarts,
# and so does the first coordinator, which has never heard of that epoch.
#
# Why this exists: if a voter forgets in a restart that it has promised an epoch, it promises the epoch twice, and two
# coordinators act in it. This is the classic fault of elections without a disk. Here no other node knows of the promise, so
# only the voter's disk can prevent it.
format: 1
name: promises-survive
about: No epoch is given to two coordinators, although all voters that could know of it restart.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 150s}
nodes:
  count: 3
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 2, size: 1MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 20s, cut: "n1 <-> *"}
  - {at: 79s, crash: n2}
  - {at: 79500ms, for: 1s, crash: [n1, n3]}
expect:
  always:
    - one-coordinator-per-epoch
    - epoch-never-decreases
    - one-change-per-partition
    - quorum-kept
  eventually:
    - {coordinator: agree, at: "n[2-3]", within: 15s, after: 60s}
    - {coordinator: agree, at: [n1, n3], within: 20s, after: 85s}
