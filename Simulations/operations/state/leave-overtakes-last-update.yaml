# A node is taken out of service while every datagram may be overtaken by the next one.
#
# Why this exists: the node's last update says that it leaves for good. Members that drop an update after the leave wait for
# the node's return, and its replicas stay missing.
format: 1
name: leave-overtakes-last-update
about: A node's last update counts, although it arrives after the node's leave.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 15m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 59s, for: 3s, reorder: {rate: 100%, by: 100ms}}
  - {at: 60s, leave: n6}
expect:
  always: [quorum-kept, plan-settles, everything-explained, moves-near-optimum]
  eventually:
    - {replicas: 0, at: n6, within: 30s, after: 60s}
    - {partitions: replicated, within: 5s, after: 90s}
  measure:
    moves: "== 6"
    unlawful_steps: "== 0"
