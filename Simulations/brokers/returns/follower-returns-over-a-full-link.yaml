# A Kafka broker returns while its replica is being rebuilt over a full link.
#
# Why this exists: the repair would remove a replica that is back in sync, and a rebalance would copy it back.
format: 1
name: follower-returns-over-a-full-link
about: A Kafka repair over a full link is cancelled when its follower is back.
seeds: [8100581]
run: {warmup: 30s, until: 2820s, quiet: 2400s, ends: settled}
nodes:
  count: 4
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: on-events, scale: 400}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  orders/2 1200MB n3 n4 n1
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n1
  logs/3 1MB n4 n1 n2
brokers: {like: kafka, bandwidth: 10MB/s, queueing: 8s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 60s, for: 84s, crash: n3}
expect: {always: [returned-replica-kept]}
