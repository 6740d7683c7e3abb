# The agents of a cluster are upgraded one after the other. Each leaves the cluster and is back ten seconds later. Their
# brokers run on.
#
# Why this exists: an agent is stopped far more often than its broker. If its leave gave up the broker's replicas, every
# upgrade would copy the whole cluster. And taking the lead from a healthy broker interrupts its clients.
format: 1
name: agent-restarts
about: Restarts of agents cause no copies and no changes of leaders.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 10s, agent-stop: n1}
  - {at: 80s, for: 10s, agent-stop: n2}
  - {at: 100s, for: 10s, agent-stop: n3}
  - {at: 120s, for: 10s, agent-stop: n4}
  - {at: 140s, for: 10s, agent-stop: n5}
  - {at: 160s, for: 10s, agent-stop: n6}
expect:
  always: [quorum-kept, plan-settles, everything-explained, moves-near-optimum]
  never:
    - {member: all, is: suspect}
  eventually:
    - {partitions: replicated, within: 10s, after: 170s}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
