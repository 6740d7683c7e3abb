# A broker is gone for longer than `recover_after`, and returns with all its data while its replacement is still
# copying.
#
# Why this exists: Kafka lists a new replica from the start. That must not be taken for a repair that cannot be undone.
format: 1
name: replica-returns-during-its-repair
about: A repair is cancelled when the replica that it replaces is back in the ISR.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 320s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 800MB n1 n2 n3
brokers: {like: kafka, bandwidth: 10MB/s}
timeline:
  - {at: 30s, for: 60s, crash: n3}
expect:
  always: [returned-replica-kept]
  eventually:
    - {replicas: 1, at: n4, within: 45s, after: 40s}
    - {replicas: 0, at: n4, within: 25s, after: 90s}
    - {replicas: 1, at: n3, within: 5s, after: 310s}
