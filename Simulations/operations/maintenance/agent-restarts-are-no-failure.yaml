# An agent is restarted four times, and then a voter once. Later the first agent's broker crashes.
#
# Why this exists: the restarted voter took the wait after those restarts for a relapse, so the first crash counted as the third.
format: 1
name: agent-restarts-are-no-failure
about: The first crash is free, also after many planned restarts.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 250s}
nodes: {count: 5, config: {act: on-events, flap_quiet: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  orders/2 10MB n3 n4 n5
  orders/3 10MB n4 n5 n1
  orders/4 10MB n5 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 3s, agent-stop: n2}
  - {at: 45s, for: 3s, agent-stop: n2}
  - {at: 60s, for: 3s, agent-stop: n2}
  - {at: 75s, for: 3s, agent-stop: n2}
  - {at: 90s, for: 3s, agent-stop: n3}
  - {at: 200s, for: 15s, broker-crash: n2}
expect:
  eventually:
    - {reports: flapping, about: n2, within: 5s, after: 100s}
    - {leads: 0, at: n2, within: 1s, after: 213s}
    - {leads: ">= 1", at: n2, within: 20s, after: 215s}
