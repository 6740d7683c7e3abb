# A rebalance takes a replica from a follower that is catching up on a large backlog.
#
# Why this exists: a new member votes at once, so a follower that is behind is usually removed first. For mere balance, that gives
# up a working replica.
format: 1
name: rebalance-meets-a-lagging-replica
about: A rebalance waits for the follower that it replaces.
seeds: [9300177]
run: {warmup: 30s, until: 4260s, quiet: 3840s, ends: settled}
nodes: {count: 5, racks: 3, config: {recover_after: 40s, stall_after: 40s, act: always, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n2 n3 n4
  orders/2 2000MB n3 n4 n5
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, queueing: 20s, tell_progress: false}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 46s, direct: {drain: n5}}
- {at: 67s, append: {topic: orders, bytes: 2000MB}}
- {at: 410s, direct: {uncordon: n5}}
expect: {always: [progress-kept]}
