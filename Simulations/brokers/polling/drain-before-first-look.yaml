# A broker that holds replicas gets its first agent, whose looks fail for a while. An operator drains that node at once.
#
# Why this exists: no group named the node yet, so `drain --wait` said that it was empty.
format: 1
name: drain-before-first-look
about: A drain is not done before the node's agent has said what its broker holds.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 4
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: nats, agentless: [n3]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 42s, for: 38s, broker-fault: {nodes: n3, how: adapter-fails}}
  - {at: 45s, restart: n3}
  - {at: 50s, direct: {drain: n3}}
expect:
  eventually:
    - {says: the drain of n3 is active, at: n1, within: 1s, after: 70s}
    - {replicas: 0, at: n3, within: 50s, after: 80s}
    - {says: the drain of n3 is done, at: n1, within: 50s, after: 80s}
