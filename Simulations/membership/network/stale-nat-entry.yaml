# A node's datagrams are answered, but nothing that others begin reaches it. Then another node is drained.
#
# Why this exists: such a node refutes every suspicion, so the others saw nothing wrong, and gave it replicas. Only the node
# itself could tell.
format: 1
name: stale-nat-entry
about: A member that hears only answers tells the others, and gets no new replicas.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 150s}
nodes:
  count: 5
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 2, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, answers-only: n5}
  - {at: 90s, direct: {drain: n4}}
expect:
  eventually:
    - {replicas: 0, at: n4, within: 50s, after: 90s}
    - {replicas: "<= 4", at: n5, within: 2s, after: 145s}
  measure:
    unhealthy: "> 0"
