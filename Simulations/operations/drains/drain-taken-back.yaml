# An operator takes back a drain while its first copies are under way. In between, the coordinator's agent is killed.
#
# Why this exists: the next coordinator gets the published moves of the former one. It did not recognise them as moves for a
# drain, so it finished them half a minute after the operator had taken the drain back, and copied two replicas for nothing.
format: 1
name: drain-taken-back
about: Copies for a drain that was taken back are stopped, also by the next coordinator.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 600s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 15m, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 600MB}
brokers: {bandwidth: 10MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 400s, direct: {drain: n5}}
  - {at: 408s, for: 12s, agent-crash: coordinator}
  - {at: 424s, direct: {uncordon: n5}}
expect:
  eventually:
    - {partitions: replicated, within: 60s, after: 500s}
  measure:
    # The copies that create the partitions.
    moves: "== 36"
