# Only one of three servers has an agent, as in every first rollout. It leads all streams. Another server crashes, and an
# operator wants to stop the first one. Later the other agents start.
#
# Why this exists: groups with a member that has no agent were not reported, and no news counted as good news: Muster said
# "healthy" and "can stop".
format: 1
name: first-rollout
about: Muster neither approves nor changes groups with a broker that has no agent.
seeds: {count: 20, first: 1}
run: {warmup: 10s, until: 120s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, expected_members: 1}
voters: [n1]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: nats, agentless: [n2, n3]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 40s, broker-crash: n3}
  - {at: 30s, stop-when-safe: {nodes: n1, down: 5s}}
  - {at: 59s, restart: [n2, n3]}
expect:
  always: [green-is-true, stops-unnoticed]
  never:
    - {member: n1, is: left, from: 10s, to: 60s}
  eventually:
    - {partitions: replicated, within: 5s, after: 110s}
