# A leader's broker crashes just after a drain has added a member.
#
# Why this exists: if a new plan replaced the drain's move, the queue could keep a fourth voter.
format: 1
name: leader-fails-during-a-drain
about: A queue has its replication factor after a repair during a drain.
seeds: [8101141]
run: {warmup: 20s, until: 611s, quiet: 191s, ends: settled}
nodes: {count: 5, config: {recover_after: 20s, stall_after: 40s, act: on-events, scale: 4000}}
voters: [n1, n3, n4]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {bandwidth: 10MB/s, like: rabbitmq}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 2s, for: 111s, broker-crash: n5}
- {at: 30s, direct: {drain: n2}}
- {at: 40s, when: {copied: 60%}, for: 180s, broker-crash: leader}
expect: {always: [it-ends]}
