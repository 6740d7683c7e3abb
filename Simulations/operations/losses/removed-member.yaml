# A host is destroyed, and an operator removes it. One node is cut off at that time and learns of it later.
#
# Why this exists: Muster must not wait for a node that is known to be lost. And a list with dead members that are no longer
# needed hides the one that needs attention. A member that missed the removal could bring the dead one back to all others.
format: 1
name: removed-member
about: No member waits for a dead one that an operator has removed, and others get its replicas at once.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 160s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 15m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 60ms}}}
timeline:
  - {at: 60s, crash: n4}
  - {at: 80s, for: 20s, cut: "n6 <-> *"}
  - {at: 85s, remove: n4}
expect:
  always: [quorum-kept, plan-settles, everything-explained, no-resurrection]
  eventually:
    - {member: n4, is: left, at: healthy, within: 5s, after: 85s}
    - {replicas: 0, at: n4, within: 60s, after: 85s}
    - {member: n4, is: left, at: n6, within: 30s, after: 100s}
  measure:
    unlawful_steps: "== 0"
