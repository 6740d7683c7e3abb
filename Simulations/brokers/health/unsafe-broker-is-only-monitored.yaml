# The brokers' version can lose messages in a move. One node is lost, another joins, and an operator drains a third.
#
# Why this exists: Muster warned of such a version, and then moved its replicas unasked.
format: 1
name: unsafe-broker-is-only-monitored
about: Nothing moves on a version that cannot move safely, and status says why.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 5, config: {act: always, recover_after: 10s}}
voters: [n1, n2, n4]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n1 n2 n3
brokers: {like: nats, moves_safely: false}
timeline:
  - {at: 25s, crash: n3}
  - {at: 60s, join: 1}
  - {at: 80s, direct: {drain: n2}}
expect:
  eventually:
    - {reports: broker-version, at: n1, within: 5s, after: 100s}
    - {replicas: 2, at: n2, within: 5s, after: 110s}
  measure: {moves: "== 0"}
