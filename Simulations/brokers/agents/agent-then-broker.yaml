# An agent crashes. An hour later its broker crashes as well, and both stay away.
#
# Why this exists: a broker that dies has the time `recover_after` to come back, whatever happened to its agent before. If
# that time began with the agent's end, every restart of the broker would copy all of its replicas.
format: 1
name: agent-then-broker
about: If a broker outlives its agent by an hour, the time to come back begins with its own end. After that it is replaced.
seeds: {count: 3, first: 1}
run: {warmup: 1m, until: 2h}
nodes:
  count: 6
  racks: 3
  config: {stabilize: 5s, renew: 2s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 2m, agent-crash: n5}
  - {at: 62m, broker-crash: n5}
  # The next coordinator knows from the others since when the broker has been down.
  - {at: 66m, for: 30s, agent-stop: coordinator}
expect:
  always: [quorum-kept, replacement-first, acknowledged-data-kept, plan-settles, everything-explained, recovery-after-delay, moves-near-optimum]
  eventually:
    - {replicas: "> 0", at: n5, within: 1s, after: 76m}
    - {replicas: 0, at: n5, within: 2m, after: 77m}
    - {partitions: replicated, within: 2m, after: 77m}
  measure:
    unlawful_steps: "== 0"
