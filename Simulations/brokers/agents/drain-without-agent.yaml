# An operator drains a broker that runs without its agent, and that still leads partitions.
#
# Why this exists: a leader whose agent is missing usually keeps its lead. If that held against an operator's order, the hand-over
# would be refused for ever, and the moves that wait for it would never begin.
format: 1
name: drain-without-agent
about: A broker without an agent hands over its leaders and is emptied.
seeds: {count: 5, first: 1}
run: {warmup: 90s, until: 300s}
nodes:
  count: 6
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 20MB}
brokers: {like: kafka}
timeline:
  - {at: 100s, agent-crash: n6}
  - {at: 140s, direct: {drain: n6}}
expect:
  eventually:
    - {replicas: 0, at: n6, within: 120s, after: 140s}
