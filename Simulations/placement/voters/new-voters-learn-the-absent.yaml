# n6 is switched off for maintenance, and all other agents restart. Then n4 becomes the only voter, all restart again, and n3 is lost.
#
# Why this exists: only the disks of the former voters have n6's rack. Without it, the repair goes to the empty n2, in that rack.
format: 1
name: new-voters-learn-the-absent
about: New voters learn and save who the absent members are.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 220s}
nodes: {count: 6, racks: 4, config: {recover_after: 40s, stabilize: 2s, expected_members: 3, act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n3 n6
  orders/1 1MB n5 n4 n6
  orders/2 1MB n5 n4 n6
brokers: {like: kafka}
timeline:
  - {at: 31s, direct: {maintenance: n6, lasts: 1h}}
  - {at: 45s, crash: n6}
  - {at: 65s, agent-stop: "n[1-5]", for: 5s}
  - {at: 95s, change-voters: [n4]}
  - {at: 130s, agent-stop: "n[1-5]", for: 5s}
  - {at: 150s, crash: n3}
expect:
  always: [replicas-in-distinct-racks]
  eventually:
    - {says: the voters are n4, at: n4, within: 25s, after: 100s}
    - {replicas: 3, at: [n4, n6], within: 10s, after: 210s}
  measure:
    moves: "== 1"
