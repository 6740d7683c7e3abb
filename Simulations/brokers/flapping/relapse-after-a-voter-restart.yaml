# The host of a voter crashes twice. In between, another voter's agent restarts, and forgets the first crash.
#
# Why this exists: only one voter knows that the second crash is a relapse, and one voter alone decides nothing.
format: 1
name: relapse-after-a-voter-restart
about: A relapse is recognized although a voter has restarted since the first failure.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, crash: n3}
  - {at: 70s, for: 10s, agent-stop: n2}
  - {at: 110s, for: 15s, crash: n3}
expect:
  eventually:
    - {reports: flapping, about: n3, within: 10s, after: 126s}
    - {leads: 0, at: n3, within: 1s, after: 155s}
