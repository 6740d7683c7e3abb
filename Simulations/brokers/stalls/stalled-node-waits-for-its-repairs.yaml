# The replicas of a NATS server stall for three minutes.
#
# Why this exists: if the wait ran during the repairs, a move that spreads racks would choose the node while it is still faulty.
format: 1
name: stalled-node-waits-for-its-repairs
about: A node is avoided for a while after its stalled replicas are replaced.
seeds: [8101840]
run: {warmup: 30s, until: 233s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: always, scale: 4000}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  orders/2 600MB n3 n4 n5
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: nats, bandwidth: 10MB/s, snapshots: true, idle: logs}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 60s, for: 191s, broker-fault: {nodes: n3, how: replica-stalls}}
expect: {always: [no-harm]}
