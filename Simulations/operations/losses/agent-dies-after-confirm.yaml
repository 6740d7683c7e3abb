# An operator confirms the loss of a broker whose agent still runs. Then the agent dies too.
#
# Why this exists: the agent's death voided the confirmation, and the repair waited for the whole recovery delay.
format: 1
name: agent-dies-after-confirm
about: The confirmed loss of a broker outlasts its agent.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 5, config: {act: on-events, recover_after: 900s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n4
brokers: {like: rabbitmq}
timeline:
  - {at: 25s, direct: pause}
  - {at: 30s, broker-crash: n4}
  - {at: 45s, direct: confirm}
  - {at: 47s, agent-crash: n4}
  - {at: 70s, direct: resume}
expect:
  eventually:
    - {partitions: replicated, within: 10s, after: 85s}
