# A drain is cancelled while a replica of the drained node is stalled.
#
# Why this exists: the end of the drain must not turn its move into a repair that is not due.
format: 1
name: drain-is-cancelled-beside-a-stall
about: Cancelling a drain starts no repair before its delay.
seeds: [9573057]
run: {warmup: 30s, until: 218s, ends: settled}
nodes: {count: 5, config: {recover_after: 40s, stall_after: 40s, act: always, scale: 400}}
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
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, tell_progress: false}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 38s, direct: {drain: n5}}
- {at: 115s, for: 126s, broker-fault: {nodes: n5, how: replica-stalls}}
- {at: 208s, direct: {uncordon: n5}}
expect: {always: [recovery-after-delay]}
