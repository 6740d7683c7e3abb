# The broker with a queue's only replica is suspended. The other brokers notice that before its agent's poll is overdue.
#
# Why this exists: no other replica can report the outage, so health must count what brokers without a replica see.
format: 1
name: peers-notice-hung-leader
about: A leaderless queue makes the cluster unhealthy before the poll of its hung broker is overdue.
seeds: {count: 3, first: 1}
# A poll is overdue after 3 s, which also makes the cluster unhealthy. The run ends before that.
run: {warmup: 15s, until: 22900ms}
nodes: {count: 3}
voters: [n1]
topics: |
  orders/0 1MB n3
brokers: {like: rabbitmq, report: 250ms, election: 250ms}
timeline:
  - {at: 20s, broker-fault: {nodes: n3, how: hung}}
expect:
  eventually:
    - {says: it is healthy, within: 1s, after: 19s}
    - {reports: leaders-missed, within: 2800ms, after: 20s}
  measure: {unhealthy: "> 0"}
