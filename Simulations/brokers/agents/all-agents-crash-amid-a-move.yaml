# A drain has added a member to a queue. Then all agents crash, and the drain is taken back.
#
# Why this exists: no agent had saved the move, so the extra replica waited for an approval.
format: 1
name: all-agents-crash-amid-a-move
about: A move that all agents have lost is still completed.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 150s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n4]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1GB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 40s, direct: {drain: n3}}
  - {at: 44s, for: 5s, agent-crash: all}
  - {at: 49100ms, direct: {uncordon: n3}}
expect:
  eventually:
    - {partitions: replicated, within: 40s, after: 100s}
