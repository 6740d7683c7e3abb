# A controller gets its first agent. Its host dies just after the agent has asked to join, and the other brokers notice that late.
#
# Why this exists: the agents know that a member is dead, but none knows which broker was beside it. If they counted that broker as in
# sync, they would allow a stop that costs the metadata quorum its majority.
format: 1
name: host-dies-as-its-agent-joins
about: No agent counts on a broker whose host may have just died, even if the dead member has never named its broker.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 60s}
nodes: {count: 5}
voters: [n2, n4, n5]
topics: |
  orders/0 1MB n4 n5
brokers: {like: kafka, election: 30s, quorum: [n2, n3, n1], agentless: n1}
links:
  default: {latency: 10ms}
timeline:
  - {at: 30s, restart: n1}
  # With encryption, the request to join needs one round trip before it.
  - {at: 30025ms, crash: n1}
expect:
  always: [stops-unnoticed]
  eventually:
    - {member: n1, is: dead, at: "n[2-5]", within: 15s, after: 30s}
