# A cluster of six is split into two halves that cannot reach each other, and stays split. Two of the three voters are on
# one side.
#
# Why this exists: this is about what must hold DURING a network partition. Each half has to declare the other one dead, or
# its clients keep contacting nodes that cannot answer. No member inside a half may be declared dead. And no data may move.
# The half without a majority of the voters must not make plans, or the same partition would get two independent sets of
# replicas. The other half could plan, but waits as well: if more than one rack is missing at once, the network is the more
# likely cause, and replacing half of the cluster would overload the rest. Only plans need a majority. Views do not, and
# there is no option for that.
#
# This file says nothing about the time after the partition heals.
format: 1
name: half-half-partition
about: Each half sees the other one as dead, no member inside a half is declared dead, and neither half moves data.
seeds: {count: 10, first: 1}
run: {warmup: 30s, until: 120s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, split: [["n[1-3]"], ["n[4-6]"]]}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - epoch-never-decreases
    - one-change-per-partition
    - quorum-kept
  never:
    - {member: "n[1-3]", is: dead, at: "n[1-3]"}
    - {member: "n[4-6]", is: dead, at: "n[4-6]"}
    - {plan: made, by: all, from: 40s}
  eventually:
    - {views: agree, within: 5s, after: 30s}
    - {partitions: replicated, within: 5s, after: 30s}
    - {member: "n[4-6]", is: dead, at: "n[1-3]", within: 40s, after: 40s}
    - {member: "n[1-3]", is: dead, at: "n[4-6]", within: 40s, after: 40s}
    - {views: agree, among: "n[1-3]", within: 40s, after: 40s}
    - {views: agree, among: "n[4-6]", within: 40s, after: 40s}
  measure:
    moves: "== 0"
