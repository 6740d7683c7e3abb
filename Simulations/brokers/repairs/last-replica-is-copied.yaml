# Two of four brokers are lost. Partitions have one live replica, need two for writes, and only one dead replica can be
# replaced.
#
# Why this exists: the repair waited until all members of its target were in sync, including the dead one that stays.
format: 1
name: last-replica-is-copied
about: A partition's last replica is copied to the only node that can take it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 4, config: {recover_after: 10s, act: on-events}}
voters: [n1]
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 10MB}
brokers: {like: kafka, needs: 2, spread: true}
timeline:
  - {at: 5s, create: orders}
  - {at: 30s, crash: [n2, n3]}
  - {at: 60s, direct: confirm}
expect:
  eventually:
    - {replicas: "== 8", at: [n1, n4], within: 50s, after: 60s}
