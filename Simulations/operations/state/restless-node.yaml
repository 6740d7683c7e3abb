# A node comes and goes every few seconds while an operator drains another one.
#
# Why this exists: plans wait until nothing has changed for a while. In a cluster that always changes, that would be for
# ever.
format: 1
name: restless-node
about: An operator's order is carried out although the cluster never settles.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10m, stabilize: 5s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 230s, flap: {nodes: n6, down: 2s, up: 2s}}
  - {at: 100s, direct: {drain: n4}}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {replicas: 0, at: n4, within: 110s, after: 100s}
