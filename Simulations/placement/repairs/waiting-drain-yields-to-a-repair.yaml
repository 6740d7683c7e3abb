# A drain's copy cannot begin, because a replica in another rack is down. Then that replica is given up.
#
# Why this exists: the repair took over the drain's target, beside the drained replica, although the lost replica's rack was free.
format: 1
name: waiting-drain-yields-to-a-repair
about: A repair goes to the free rack, not to the target of a copy that has not begun.
seeds: [10441284]
run: {warmup: 30s, until: 95s, ends: settled}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 40s, stall_after: 20s, act: on-events, scale: 1}
voters: [n1, n2, n3]
topics: |
  orders/0 2000MB n1 n2 n3
  orders/1 2000MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 42s, for: 74s, broker-crash: n5}
- {at: 76s, direct: {drain: n4}}
expect: {always: [replicas-in-distinct-racks]}
