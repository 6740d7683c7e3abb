# A drain copies a large queue for ten minutes. Meanwhile one replica of another queue crashes on a healthy node.
#
# Why this exists: only a change of the nodes interrupted a plan, so the repair waited for the end of the drain.
format: 1
name: replica-crashes-amid-a-drain
about: A lost replica is repaired while an unrelated plan runs.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 6, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  alerts/0 1MB n1 n2 n3
  billing/0 1MB n2 n1 n3
  orders/0 6GB n4 n5 n6
brokers: {like: rabbitmq, bandwidth: 10MB/s}
timeline:
  - {at: 25s, direct: {drain: n6}}
  - {at: 40s, broker-fault: {nodes: n2, how: replica-stops}}
expect:
  eventually:
    - {reports: under-replicated, at: n1, within: 10s, after: 40s}
    - {says: "it is healthy", at: n1, within: 40s, after: 60s}
