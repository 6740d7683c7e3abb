# A broker hangs just before its queue is to get a new member.
#
# Why this exists: the new member votes at once, so two of four would have been in sync.
format: 1
name: member-hangs-before-an-add
about: No member is added while the group would lose its majority by that.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 100MB}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 20s, broker-fault: {nodes: n2, how: hung}}
  - {at: 32s, direct: {drain: n3}}
expect:
  always: [quorum-kept]
  eventually:
    - {replicas: 0, at: n3, within: 35s, after: 50s}
