# A node dies. For three seconds, the broker refuses the target of one repair.
#
# Why this exists: the repair gave up its target before the agent had polled and tried again.
format: 1
name: target-refused-briefly
about: A repair keeps its target after a brief refusal.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 5, config: {recover_after: 10s, act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: n3}
  - {when: {before: add-learner}, for: 3s, broker-fault: {nodes: n4, how: refused}}
expect:
  eventually:
    - {partitions: replicated, within: 40s, after: 21s}
  measure: {failed_moves: "== 0"}
