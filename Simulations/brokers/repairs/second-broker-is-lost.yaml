# Two brokers die beside their agents, minutes apart. The first one is replaced. Then the coordinator changes.
#
# Why this exists: the new coordinator saw two dead brokers at once, and waited for an operator.
format: 1
name: second-broker-is-lost
about: A broker that has been replaced does not count towards a mass failure.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 260s}
nodes: {count: 6, config: {act: on-events, recover_after: 30s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, create: orders}
  - {at: 40s, broker-crash: n5}
  - {at: 120s, broker-crash: n4}
  - {at: 130s, for: 8s, agent-crash: coordinator}
expect:
  eventually:
    - {partitions: replicated, within: 40s, after: 220s}
