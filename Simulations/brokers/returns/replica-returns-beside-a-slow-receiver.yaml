# A replica returns during its repair, while the polls of the new replica's broker are late.
#
# Why this exists: Kafka would finish the reassignment by itself, and delete the complete replica.
format: 1
name: replica-returns-beside-a-slow-receiver
about: A slow broker does not block the cancellation of a repair.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 2GB n1 n2 n3
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 30s, for: 80s, crash: n3}
  - {at: 70s, adapter-slow: {nodes: n4, polls: 12s}}
expect:
  always: [returned-replica-kept]
  eventually:
    - {replicas: 0, at: n4, within: 40s, after: 110s}
