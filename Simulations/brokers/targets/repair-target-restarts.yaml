# A repair has removed the dead replica and added a new one. The new replica's broker restarts during the copy.
#
# Why this exists: the queue already has its planned members, and a move does not wait for old members that are down. It must
# wait for a new one, or the copy resumes outside the plan and its limits.
format: 1
name: repair-target-restarts
about: A repair is not done while its new replica is down.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 110s}
nodes: {count: 4, config: {act: on-events, recover_after: 10s, moves: 1}}
voters: [n1]
topics: |
  orders/0 2GB n1 n2 n3
  orders/1 2GB n2 n1 n3
brokers: {like: rabbitmq}
timeline:
  - {at: 21s, crash: n3}
  - {at: 43s, for: 8s, broker-crash: n4}
expect:
  eventually:
    - {reports: replica-first, about: n4, at: n1, within: 2s, after: 49s}
    # The first copy still runs, so the second one must not have begun.
    - {replicas: 1, at: n4, within: 1s, after: 62s}
    - {partitions: replicated, within: 55s, after: 51s}
  measure: {moves: "== 2", failed_moves: "== 0"}
