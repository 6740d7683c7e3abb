# One of four members has no broker, like a program that only follows the member list.
#
# Why this exists: the first plan waits until every member has reported what it holds. Such a member never reports.
format: 1
name: member-without-broker
about: A member without a broker holds up neither the first plan nor health, and gets no replicas.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 40s}
nodes:
  count: 4
  own: {n4: {broker: false}}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 6, replicas: 3}
expect:
  eventually:
    - {partitions: replicated, within: 1s}
    - {replicas: 0, at: n4, within: 1s, after: 38s}
  measure:
    unhealthy: "== 0"
