# A lost member takes over a rebalance's copy, and then its receiver is drained.
#
# Why this exists: the dead member is gone by then, so the queue has no voter too many that would show the copy.
format: 1
name: taken-over-copy-is-drained
about: A copy that was taken over is cancelled when its receiver is drained.
seeds: [9100784]
run: {warmup: 20s, until: 126s, ends: settled}
nodes: {count: 6, config: {recover_after: 20s, stall_after: 600s, act: always, scale: 1}}
voters: [n1, n3, n4]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {bandwidth: 10MB/s, like: rabbitmq}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, for: 500s, broker-crash: n2}
- {at: 86s, direct: {drain: n5}}
expect: {always: [no-wasted-copy]}
