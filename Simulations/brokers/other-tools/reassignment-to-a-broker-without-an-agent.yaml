# An operator reassigns a topic to a broker whose adapter fails. Then that broker's agent stops.
#
# Why this exists: no replica on the broker was in sync yet, so it counted as gone, and Muster cancelled the reassignment.
format: 1
name: reassignment-to-a-broker-without-an-agent
about: A reassignment goes on while the leader reaches its target.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 1GB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, for: 15s, broker-fault: {nodes: n4, how: adapter-fails}}
  - {at: 30s, reassign: orders}
  - {at: 39s, for: 10s, agent-stop: n4}
expect:
  always: [no-harm]
  eventually:
    - {replicas: 3, at: n4, within: 10s, after: 85s}
