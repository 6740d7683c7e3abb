# A broker has a fault while polls are slow.
#
# Why this exists: a broker whose polls take a minute gets no replica, so the repair has to share a rack.
format: 1
name: only-free-rack-is-slow
about: A repair does not wait for a broker whose polls are slow.
seeds: [8101280]
run: {warmup: 30s, until: 173s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: on-events, scale: 1}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: nats, bandwidth: 10MB/s, snapshots: true, idle: logs, head_of_line: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 59s, for: 177s, broker-fault: {nodes: n4, how: replica-stalls}}
- at: 86s
  for: 199s
  adapter-slow: {nodes: n1, polls: 60000ms, changes: 1000ms, starts: 60000ms}
expect: {always: [replicas-in-distinct-racks]}
