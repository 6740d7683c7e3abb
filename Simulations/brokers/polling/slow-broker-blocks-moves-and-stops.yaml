# One broker's polls take 12 s. Meanwhile an operator drains one of its peers, and asks to stop another.
#
# Why this exists: a late answer may be out of date, so neither a change nor a stop may rest on it.
format: 1
name: slow-broker-blocks-moves-and-stops
about: While a broker is slow, its partitions do not change and their other nodes do not stop.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 7, config: {act: on-events}}
voters: [n1, n4, n7]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n4 n2 n5
brokers: {like: kafka}
timeline:
  - {at: 30s, for: 90s, adapter-slow: {nodes: n2, polls: 12s}}
  - {at: 70s, direct: {drain: n3}}
  - {at: 70s, stop-when-safe: {nodes: n5, down: 5s}}
expect:
  always: [blame-is-true]
  never:
    - {member: n5, is: left, to: 120s}
  eventually:
    - {reports: broker-slow, about: n2, within: 20s, after: 70s}
    - {replicas: 1, at: n3, within: 2s, after: 115s}
    - {replicas: 0, at: n3, within: 40s, after: 120s}
    - {member: n5, is: left, within: 40s, after: 120s}
