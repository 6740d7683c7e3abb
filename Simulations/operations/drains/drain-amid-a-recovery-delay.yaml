# A node is drained while the only node that could take its replica is down, and may still return.
#
# Why this exists: the drain gave no reason for its wait until the recovery delay had ended.
format: 1
name: drain-amid-a-recovery-delay
about: A replica without a place is explained during the recovery delay of another node.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 60s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  billing/0 1MB n1 n2 n4
  orders/0 1MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 21s, crash: n4}
  - {at: 45s, direct: {drain: n3}}
expect:
  eventually:
    - {reports: drain-blocked, about: n3, at: n1, within: 5s, after: 55s}
