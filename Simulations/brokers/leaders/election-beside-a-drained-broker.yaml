# A leader crashes beside a drained broker.
#
# Why this exists: the same election can take a little longer in one run than in its twin.
format: 1
name: election-beside-a-drained-broker
about: An election takes no longer with Muster than the brokers' timers explain.
seeds: [8100406]
run: {warmup: 20s, until: 580s, quiet: 40s, ends: settled}
nodes: {count: 6, config: {recover_after: 20s, stall_after: 40s, act: always, scale: 400}}
voters: [n1, n2, n3]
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
- {at: 2s, for: 315s, broker-drain: n6}
- {at: 30s, direct: {drain: n2}}
- {at: 40s, when: {copied: 32%}, for: 180s, crash: leader}
expect: {always: [never-worse]}
