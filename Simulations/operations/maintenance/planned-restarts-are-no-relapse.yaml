# A broker is restarted by a roll, in a maintenance window, and by another roll. Then it crashes once.
#
# Why this exists: planned restarts say nothing against a node.
format: 1
name: planned-restarts-are-no-relapse
about: Leaders return at once after planned restarts, and after the first crash.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, roll: {nodes: n2, down: 15s}}
  - {at: 80s, direct: {maintenance: n2, lasts: 40s}}
  - {at: 90s, for: 15s, broker-crash: n2}
  - {at: 140s, roll: {nodes: n2, down: 15s}}
  - {at: 200s, for: 20s, broker-crash: n2}
expect:
  eventually:
    - {leads: 1, at: n2, within: 15s, after: 120s}
    - {leads: 1, at: n2, within: 15s, after: 220s}
  measure: {objections: "== 0"}
