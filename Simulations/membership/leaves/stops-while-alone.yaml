# An agent is cut off until it has declared all others dead. Then it is restarted, and the network heals.
#
# Why this exists: an agent without a member to tell had left at once, but set no timer to report that. So it never ended,
# and never started again.
format: 1
name: stops-while-alone
about: An agent that is alone stops, too.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 120s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, for: 50s, cut: "n3 <-> *"}
  - {at: 65s, for: 5s, agent-stop: n3}
expect:
  eventually:
    - {views: agree, within: 30s, after: 75s}
    - {members: 3, within: 30s, after: 75s}
