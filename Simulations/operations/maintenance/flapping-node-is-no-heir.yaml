# A follower crashes twice. Then its leader goes into maintenance.
#
# Why this exists: the first follower in sync is not the best heir if it is about to fail again.
format: 1
name: flapping-node-is-no-heir
about: Leaders are handed to a stable follower, not to a flapping one.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n2}
  - {at: 70s, for: 15s, broker-crash: n2}
  - {at: 100s, direct: {maintenance: n1, lasts: 1m}}
expect:
  eventually:
    - {leads: 1, at: n3, within: 5s, after: 100s}
  measure: {leader_changes: "== 1"}
