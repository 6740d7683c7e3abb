# A broker is cut off five times. The fourth time it holds no replica, so no other broker reports on it.
#
# Why this exists: an outage that nobody can see, and that costs nothing, does not prolong a node's record.
format: 1
name: empty-broker-fails-unseen
about: Only a failure that the voters can know of counts as a relapse.
seeds: [9301949]
run: {warmup: 20s, until: 1051s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 40s, flap_quiet: 40s, act: on-events, scale: 400}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {bandwidth: 10MB/s, like: rabbitmq}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 47s, for: 64s, broker-fault: {nodes: n2, how: cut-off}}
- {at: 320s, for: 64s, broker-fault: {nodes: n2, how: cut-off}}
- {at: 555s, for: 64s, broker-fault: {nodes: n2, how: cut-off}}
- {at: 841s, for: 64s, broker-fault: {nodes: n2, how: cut-off}}
- {at: 1041s, for: 64s, broker-fault: {nodes: n2, how: cut-off}}
expect: {always: [no-harm]}
