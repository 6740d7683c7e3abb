# A follower's fetcher dies, and the coordinator crashes during its repair. Then the follower catches up.
#
# Why this exists: the published move does not name the failed replica, so the next coordinator would take it for one more replica.
format: 1
name: successor-cancels-the-repair-of-a-stall
about: The next coordinator cancels a repair whose stalled follower is back.
seeds: [9200103]
run: {warmup: 30s, until: 364s, ends: settled}
nodes: {count: 6, config: {recover_after: 40s, stall_after: 20s, act: on-events, scale: 400}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: kafka, bandwidth: 10MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 55s, for: 100s, broker-fault: {nodes: n3, how: fetcher-dies}}
- {at: 69s, for: 300s, consume: {topic: orders, rate: 1000KB/s}}
- {at: 125s, for: 12s, crash: n1}
- {at: 135s, append: {topic: orders, bytes: 600MB}}
expect: {always: [returned-replica-kept]}
