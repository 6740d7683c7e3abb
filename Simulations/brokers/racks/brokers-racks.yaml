# No agent has a rack in its settings. Later an agent restarts and cannot ask its broker, and an operator drains another node.
#
# Why this exists: without `node.domain`, Muster moved well spread partitions onto fewer racks.
format: 1
name: brokers-racks
about: Replicas are spread over the brokers' racks.
seeds: {count: 10, first: 1}
run: {warmup: 5s, until: 160s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 1MB}
brokers: {like: kafka, tell_racks: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, broker-fault: {nodes: n4, how: adapter-fails}}
  - {at: 62s, for: 2s, agent-stop: n4}
  - {at: 75s, direct: {drain: n5}}
expect:
  always: [replicas-in-distinct-racks]
  never:
    - {plan: copies, by: all, from: 80s}
  eventually:
    - {replicas: 6, at: all, within: 50s}
    - {replicas: 12, at: n2, within: 60s, after: 75s}
    - {replicas: 6, at: n1, within: 5s, after: 150s}
