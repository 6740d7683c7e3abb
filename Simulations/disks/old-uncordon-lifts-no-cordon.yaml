# An operator uncordons a broker that is down. It returns minutes later, with a cordon that may be a new one.
#
# Why this exists: the order stayed until it had lifted a cordon, however late.
format: 1
name: old-uncordon-lifts-no-cordon
about: The uncordon of a whole broker expires.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 320s, data: in-place}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 5MB n1 n2 n3
brokers: {like: kafka, cordons: true, bandwidth: 100MB/s}
timeline:
  - {at: 20s, broker-drain: n4}
  - {at: 30s, for: 150s, broker-crash: n4}
  - {at: 40s, direct: {uncordon: n4, disk: "*"}}
  - {at: 260s, direct: {drain: n3}}
expect:
  measure: {moves: "== 0", objections: "== 0"}
