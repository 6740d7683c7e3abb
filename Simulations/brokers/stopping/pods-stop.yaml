# Kubernetes stops three Pods: one while another member of its groups hangs, one whose agent is gone, and one in peace.
#
# Why this exists: a Pod's broker has to wait for known harm, and must not wait for an agent that has failed.
format: 1
name: pods-stop
about: A Pod's stop waits while it would hurt, and not for what is unknown.
seeds: {count: 5, first: 1}
run: {warmup: 60s, until: 330s}
nodes:
  count: 3
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 60s, for: 50s, broker-fault: {nodes: n2, how: hung}}
  - {at: 80s, stop-when-safe: {nodes: n3, down: 10s, pod: true}}
  - {at: 180s, agent-crash: n2}
  - {at: 190s, stop-when-safe: {nodes: n2, down: 10s, pod: true}}
  - {at: 260s, stop-when-safe: {nodes: n1, down: 10s, pod: true}}
expect:
  never:
    - {member: n3, is: left, at: [n1], from: 60s, to: 110s}
  eventually:
    - {member: n3, is: left, at: [n1], within: 40s, after: 110s}
    - {member: n2, is: alive, at: [n1], within: 20s, after: 200s}
    - {member: n1, is: left, at: [n2], within: 30s, after: 260s}
    - {partitions: replicated, within: 30s, after: 300s}
