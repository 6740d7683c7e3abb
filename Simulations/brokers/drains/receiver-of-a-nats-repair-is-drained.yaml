# NATS has replaced a dead server, and the new one is drained while it copies.
#
# Why this exists: NATS removes a member only for another one, so the copy ends only if a new plan replaces it.
format: 1
name: receiver-of-a-nats-repair-is-drained
about: The receiver of a NATS repair is replaced at once when it is drained.
seeds: [9200446]
run: {warmup: 20s, until: 138s, ends: settled}
nodes: {count: 7, config: {recover_after: 20s, stall_after: 600s, act: on-events, scale: 1}}
voters: [n1, n3, n4]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n7
  logs/5 1MB n6 n7 n1
  logs/6 1MB n7 n1 n2
brokers: {bandwidth: 10MB/s, like: nats}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, for: 500s, broker-crash: n2}
- {at: 98s, direct: {drain: n5}}
expect: {always: [no-wasted-copy]}
