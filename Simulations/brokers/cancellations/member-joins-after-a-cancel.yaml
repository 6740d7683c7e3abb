# A drain is taken back at the moment when an adapter adds a new member.
#
# Why this exists: the coordinator saw no extra member, and forgot the move. Then the member joined, and stayed.
format: 1
name: member-joins-after-a-cancel
about: A member that joins after its move was given up is removed again.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 100MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, direct: {drain: n3}}
  - {when: {before: add-learner}, direct: {uncordon: n3}}
expect:
  eventually:
    - {partitions: replicated, within: 5s, after: 80s}
