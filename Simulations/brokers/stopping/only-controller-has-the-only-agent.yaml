# A cluster has one controller, and its agent is the first to be installed. An operator asks whether that node can stop.
#
# Why this exists: a cluster of one node may stop. An agent that knows no other agent must not take its cluster for such a one.
format: 1
name: only-controller-has-the-only-agent
about: The only controller does not stop while other brokers run without agents.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 90s}
nodes:
  count: 3
  config: {stabilize: 2s}
voters: [n3]
topics: |
  orders/0 1MB n1 n2
brokers: {like: kafka, quorum: [n3], agentless: [n1, n2]}
timeline:
  - {at: 45s, stop-when-safe: {nodes: n3}}
expect:
  always: [stops-unnoticed]
  never:
    - {member: n3, is: left}
