# A host crashes twice. An operator stops it for a repair, and uncordons it before it is back.
#
# Why this exists: the uncordon was ignored, because only running members were looked up.
format: 1
name: uncordon-while-the-node-is-down
about: An uncordon also clears the record of a node that is down.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  orders/2 10MB n3 n4 n5
  orders/3 10MB n4 n5 n1
  orders/4 10MB n5 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, crash: n4}
  - {at: 80s, for: 15s, crash: n4}
  - {at: 130s, direct: {maintenance: n4, lasts: 10m}}
  - {at: 140s, for: 40s, crash: n4}
  - {at: 170s, direct: {uncordon: n4}}
expect:
  eventually:
    - {reports: flapping, about: n4, within: 5s, after: 110s}
    - {leads: ">= 1", at: n4, within: 35s, after: 180s}
