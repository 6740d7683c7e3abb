# A queue wants more members than there are nodes, and a stopped node is replaced.
#
# Why this exists: status counted that node until it was removed, and showed an under-replicated queue without a cause.
format: 1
name: stopped-node-is-replaced
about: Status and the planner agree that a stopped node is gone once no queue names it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 3, config: {act: on-events, recover_after: 10s}}
voters: [n1]
topics: |
  orders/0 1MB n1 n2 n3 wants=4
  scratch/0 1MB n1 n2 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 21s, agent-stop: n3}
  - {at: 23s, broker-crash: n3}
  # The stopped node's last report still has this queue.
  - {at: 27s, delete: scratch}
  - {at: 45s, direct: confirm}
  - {at: 50s, join: 1}
expect:
  eventually:
    - {says: it is healthy, at: n1, within: 5s, after: 85s}
