# A host shuts down in order: first its agent leaves, then its broker ends.
#
# Why this exists: when an agent leaves, its broker usually runs on and keeps its leaders. Here no agent is left to report
# that the broker has ended, too. These groups do not elect leaders by themselves, so they accept no writes until the
# coordinator stops waiting for the broker.
format: 1
name: host-shuts-down
about: If a broker ends shortly after its agent, other nodes take over the lead long before its replicas are replaced.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 140s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 15m, report_patience: 15s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {election: never}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, agent-stop: n4}
  - {at: 61s, broker-crash: n4}
expect:
  always: [quorum-kept, plan-settles, everything-explained]
  eventually:
    - {leads: 0, at: n4, within: 10s, after: 75s}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
