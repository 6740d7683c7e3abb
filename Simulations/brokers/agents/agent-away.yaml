# An agent is away for a day while its broker stays healthy. A second agent is stopped, and its broker stays healthy, too.
#
# Why this exists: an agent may be down for an upgrade, forgotten, or killed for lack of memory. Then it cannot report that
# its broker is healthy. Copying the replicas of a healthy broker elsewhere takes hours and is useless. The other brokers
# still see the healthy one as a member of their groups.
format: 1
name: agent-away
about: If an agent is missing for a day beside a healthy broker, nothing moves, and its groups keep their leaders.
seeds: {count: 2, first: 1}
run: {warmup: 5m, until: 26h}
nodes:
  count: 6
  racks: 3
  # Dead members are forgotten after half of that time.
  config: {probe: 30s, timeout: 3s, retention: 12h, stabilize: 10s, renew: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 20MB}
brokers: {report: 30s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 1h, for: 24h, agent-crash: n5}
  - {at: 2h, for: 20h, agent-stop: n6}
  # The next coordinator has not seen the agent go.
  - {at: 10h, for: 1m, agent-stop: coordinator}
expect:
  always: [quorum-kept, plan-settles, everything-explained, moves-near-optimum]
  eventually:
    - {partitions: replicated, within: 10m, after: 25h}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
