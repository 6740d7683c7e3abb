# A node joins a healthy cluster, and gets its share of replicas and leaders.
#
# Why this exists: agents look at their brokers at different times, and a group has no leader for the moment in which its
# leader changes. Both showed as "not healthy: Muster is repairing this".
# The streams have two replicas, because with three NATS drops the old one before its copy is complete.
format: 1
name: balancing-is-healthy-nats
about: Routine balancing is healthy at every moment, on every node.
seeds: {count: 5, first: 1}
run: {warmup: 70s, until: 160s}
nodes:
  count: 4
  config: {recover_after: 60s, stabilize: 6s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 2, size: 20MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 5s, direct: {cordon: n4}}
  - {at: 80s, direct: {uncordon: n4}}
expect:
  always: [quorum-kept, plan-settles]
  eventually:
    - {replicas: ">= 6", at: n4, within: 60s, after: 80s}
  measure:
    unhealthy: "== 0"
    refused_steps: "== 0"
