# The state disks of all agents are full when the operator ends a cordon and asks for a drain. Then all agents restart.
#
# Why this exists: both commands succeeded, and the restart undid them.
format: 1
name: nobody-can-save-an-operation
about: An operation that no disk can save is refused, and works once there is space.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 4, config: {stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
timeline:
  - {at: 21s, direct: {cordon: n4}}
  - {at: 25s, saves-fail: all}
  - {at: 30s, direct: {uncordon: n4}}
  - {at: 32s, direct: {drain: n3}}
  - {at: 50s, for: 2s, agent-crash: all}
  - {at: 90s, direct: {uncordon: n4}}
expect:
  eventually:
    - {says: the agent on n4 cannot write its state directory (no space left), at: n1, within: 4s, after: 25s}
  measure:
    objections: "== 2"
    moves: "== 0"
