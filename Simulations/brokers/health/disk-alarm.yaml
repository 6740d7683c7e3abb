# A broker raises its disk alarm. Then an operator drains another node.
#
# Why this exists: the alarm blocks all publishers. Muster said "healthy", and went on copying to that broker.
format: 1
name: disk-alarm
about: A broker with an alarm makes the cluster unhealthy, and gets no replicas.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 5
  config: {recover_after: 10m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, broker-fault: {nodes: n4, how: alarm}}
  - {at: 60s, direct: {drain: n3}}
expect:
  always: [green-is-true]
  eventually:
    - {says: "run: free-disk n4", at: n1, within: 10s, after: 45s}
    - {replicas: 0, at: n3, within: 30s, after: 60s}
    - {replicas: 0, at: n4, within: 5s, after: 130s}
