# A broker stores nothing any more, although it responds. Its replicas are rebuilt, and then the coordinator's agent crashes.
#
# Why this exists: the node has the most free capacity once its replicas are gone, so each plan and each new coordinator would
# choose it again.
format: 1
name: hung-storage-is-not-chosen-again
about: A node that has stalled is not chosen again while another is free.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 200s}
nodes: {count: 5, config: {act: always, recover_after: 20s, stall_after: 40s}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  orders/2 10MB n3 n4 n5
  orders/3 10MB n4 n5 n1
  orders/4 10MB n5 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, broker-fault: {nodes: n5, how: storage-hangs}}
  - {at: 100s, for: 20s, agent-crash: coordinator}
expect:
  always: [no-harm]
  eventually:
    - {reports: target-avoided, about: n5, within: 10s, after: 125s}
    - {replicas: "<= 1", at: n5, within: 1s, after: 170s}
  measure: {failed_moves: "== 0"}
