# The state disks of a voter and of another member are full. The operator asks that member to drain itself. Then all
# agents restart.
#
# Why this exists: one agent's disk must block nothing that the voters can save.
format: 1
name: voters-save-for-a-full-disk
about: An operation through an agent that cannot save is carried out, and survives a restart.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 150s}
nodes: {count: 4, config: {stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
brokers: {foreign: true}
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 35s, saves-fail: [n1, n4]}
  - {at: 40s, direct: {drain: n4, through: n4}}
  - {at: 100s, for: 2s, agent-crash: all}
expect:
  eventually:
    - {says: the drain of n4 is done, at: all, within: 55s, after: 40s}
    - {says: the drain of n4 is done, at: all, within: 30s, after: 115s}
  measure:
    objections: "== 0"
