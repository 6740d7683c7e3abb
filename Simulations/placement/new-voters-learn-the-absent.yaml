# n6 is switched off for maintenance, and all other agents restart. Then n4 becomes the only voter, and all restart again.
#
# Why this exists: only the disks of the former voters have n6's name, and its maintenance goes by that name.
format: 1
name: new-voters-learn-the-absent
about: New voters learn and save who the absent members are.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 220s}
nodes: {count: 6, racks: 3, config: {recover_after: 40s, stabilize: 2s, expected_members: 3}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka}
timeline:
  - {at: 31s, direct: {maintenance: n6, lasts: 1h}}
  - {at: 45s, crash: n6}
  - {at: 65s, agent-stop: "n[1-5]", for: 5s}
  - {at: 95s, change-voters: [n4]}
  - {at: 130s, agent-stop: "n[1-5]", for: 5s}
expect:
  eventually:
    - {says: the voters are n4, at: n4, within: 25s, after: 100s}
  measure:
    moves: "== 0"
