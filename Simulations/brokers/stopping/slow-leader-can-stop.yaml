# A leader's polls stay late, and an operator wants to restart it.
#
# Why this exists: that may be the cure, so its slowness must not block the transfer of its leadership.
format: 1
name: slow-leader-can-stop
about: A slow broker can give up its leadership and stop.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 180s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n4, n5]
topics: |
  orders/0 10MB n2 n1 n3
brokers: {like: nats}
timeline:
  - {at: 30s, adapter-slow: {nodes: n2, polls: 12s}}
  - {at: 70s, direct: {maintenance: n2, lasts: 10m}}
  - {at: 71s, stop-when-safe: {nodes: n2, down: 5s}}
expect:
  eventually:
    - {member: n2, is: left, within: 100s, after: 71s}
