# A move waits for a broker whose polls take a minute. The coordinator gives it up just as the leader adds the new member.
#
# Why this exists: the leader's agent must still know that the fourth voter is Muster's own. Otherwise it stays for ever.
format: 1
name: slow-move-leaves-no-extra-voter
about: A move that has waited for minutes for a slow broker still removes its old replica.
seeds: [9573109]
run: {warmup: 30s, until: 1740s, quiet: 1320s, ends: settled}
nodes: {count: 4, config: {recover_after: 20s, stall_after: 20s, act: on-events, scale: 400}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  orders/2 600MB n3 n4 n1
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n1
  logs/3 1MB n4 n1 n2
brokers: {like: rabbitmq, bandwidth: 10MB/s, snapshots: true, idle: logs}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 43s, for: 119s, broker-crash: n4}
- {at: 164s, for: 215s, adapter-slow: {nodes: n2, polls: 60000ms}}
expect: {always: [it-ends]}
