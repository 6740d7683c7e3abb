# The only node that can take a replica needs three times the space for it that its broker says.
#
# Why this exists: each cancelled copy frees the room for the next one.
format: 1
name: replica-larger-than-told
about: After two copies that fill its disk, a node gets nothing for a while.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 4
  own: {n4: {disk: 1GB}}
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 400MB}
brokers: {like: nats, keeps_dead: true, disk: 10GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, broker-slow: {nodes: n4, factor: 10x}}
  - {at: 30s, broker-fault: {nodes: n4, how: replicas-swell}}
  - {at: 45s, direct: {drain: n3}}
expect:
  never:
    - {plan: copies, by: all, from: 130s}
  eventually:
    - {reports: target-avoided, about: n4, within: 5s, after: 250s}
