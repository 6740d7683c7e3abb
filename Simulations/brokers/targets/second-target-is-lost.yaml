# A move gives a queue two new members. The first one has been added when the second one crashes for good.
#
# Why this exists: the agent forgot the move, so the queue kept a fourth member.
format: 1
name: second-target-is-lost
about: A move that cannot add its second member leaves no extra replica.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 200s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s, stall_after: 40s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 38s, direct: pause}
  - {at: 39s, direct: {drain: n2}}
  - {at: 39s, direct: {drain: n3}}
  - {at: 40s, crash: n5}
  - {at: 40s, direct: resume}
  - {at: 45s, direct: {uncordon: n2}}
  - {at: 45s, direct: {uncordon: n3}}
expect:
  eventually:
    - {partitions: replicated, within: 60s, after: 130s}
