# A server is lost, and another one freezes for 4.5 s in every 6.
#
# Why this exists: each freeze changed what its agent reports, and plans waited fifteen times `stabilize` for that to end.
format: 1
name: repair-beside-a-freezing-broker
about: A broker that keeps freezing does not delay the plan for a repair.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 5, config: {act: on-events, recover_after: 10s, stabilize: 8s}}
voters: [n1, n2, n5]
topics: |
  orders/0 1MB n1 n2 n3
brokers: {like: nats}
timeline:
  - {at: 25s, crash: n3}
  - {at: 26s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 32s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 38s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 44s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 50s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 56s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 62s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 68s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 74s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 80s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 86s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
  - {at: 92s, for: 4500ms, broker-fault: {nodes: n4, how: hung}}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 35s, after: 25s}
