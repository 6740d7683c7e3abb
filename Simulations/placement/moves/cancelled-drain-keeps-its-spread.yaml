# A drain is taken back while its copy would also separate two replicas that share a rack.
#
# Why this exists: the copy was dropped, and the next plan began it again.
format: 1
name: cancelled-drain-keeps-its-spread
about: The copy of a drain that is taken back goes on if it reaches a free rack.
seeds: [1202874540]
run: {warmup: 30s, until: 246s, ends: settled}
nodes: {count: 6, racks: 3, config: {recover_after: 40s, stall_after: 40s, act: always, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  orders/2 1200MB n3 n4 n5
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, queueing: 20s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 56s, direct: {drain: n2}}
- {at: 80s, for: 119s, crash: n4}
- {at: 236s, direct: {uncordon: n2}}
expect: {always: [replicas-in-distinct-racks]}
