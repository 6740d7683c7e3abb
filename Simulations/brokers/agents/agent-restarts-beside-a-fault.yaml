# An agent restarts again and again beside a broker that holds no replica, and that its adapter sees only in part.
#
# Why this exists: a new agent has no complaint before its first look. For that moment the others said "healthy".
format: 1
name: agent-restarts-beside-a-fault
about: A broker does not count as well before its restarted agent has looked at it.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 100s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: nats}
timeline:
  - {at: 50s, for: 20s, broker-fault: {nodes: n4, how: partly-seen}}
  - {at: 60s, for: 30s, broker-fault: {nodes: n4, how: hung}}
  - {at: 60s, for: 1s, agent-stop: n4}
expect:
  eventually:
    - {reports: report-awaited, about: n4, at: [n1, n2], within: 8s, after: 61s}
