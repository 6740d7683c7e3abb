# A command without agents has cordoned a broker with one disk. An operator lifts that through an agent, and drains another broker.
#
# Why this exists: agents said that the broker was not cordoned.
format: 1
name: agent-lifts-a-brokers-cordon
about: An agent lifts a cordon that somebody else has set.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 120s, data: in-place}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 5MB n1 n2 n3
brokers: {like: kafka, cordons: true, bandwidth: 100MB/s}
timeline:
  - {at: 20s, broker-drain: n4}
  - {at: 40s, direct: {uncordon: n4, disk: "*"}}
  - {at: 60s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: 1, at: n4, within: 40s, after: 60s}
  measure: {objections: "== 0"}
