# Each restarted RabbitMQ node wins elections in queues that other nodes lead. n4 has led nothing before.
#
# Why this exists: the former leaders counted as voted out, so a roll left the leaders uneven.
format: 1
name: roll-undoes-start-elections
about: After a roll, every queue has its former leader.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  a/0 1MB n1 n2 n3
  b/0 1MB n2 n3 n4
  c/0 1MB n3 n4 n1
  d/0 1MB n1 n2 n4
  e/0 1MB n2 n3 n1
brokers: {like: rabbitmq, campaigns: true}
timeline:
  - {at: 30s, roll: {nodes: [n1, n2], restarts: host, down: 5s}}
  - {at: 95s, roll: {nodes: [n3, n4], restarts: broker, down: 5s}}
expect:
  measure:
    rolled: "== 4"
    displaced: "== 0"
