# A voter and another node die together. While the second one is only suspect, an operator tries to take a voter out.
#
# Why this exists: the refusal recommended the suspect as a new voter, and that command was refused.
format: 1
name: refusal-names-no-suspect
about: A refusal recommends only a change of voters that would be accepted.
seeds: [178]
run: {until: 100s}
nodes: {count: 6, racks: 2, config: {recover_after: 20s, act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 7, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, crash: n4}
  - {at: 40s, crash: n1}
  - {at: 40s, broker-crash: n2}
  - {at: 47s, follow-remedies: {leaving: n3}}
expect:
  always: [remedies-work]
  measure:
    remedies: ">= 1"
