# A broker dies for good. Before it is replaced, a third of the others is paused again and again. Each of these is suspected
# and comes back.
#
# Why this exists: an overloaded cluster looks like a dying one. If thirty of a hundred members are suspected, the problem
# is the network or the observer, and copying makes it worse (Cruise Control #1137, redpanda #5572). So meanwhile nothing
# moves, not even replicas that were really lost. Afterwards these are recovered, and only these.
format: 1
name: suspect-storm
about: While a third of the members is suspected nothing moves. Afterwards only the lost replicas are recovered.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 12
  racks: 6
  config: {recover_after: 30s, stabilize: 5s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 100s, for: 60s, pause: {nodes: "n[9-12]", blocked: 2500ms, open: 500ms}}
expect:
  always:
    - quorum-kept
    - recovery-after-delay
    - replacement-first
    - everything-explained
  never:
    - {plan: copies, by: all, from: 100s, to: 159s}
    - {member: "n[1-4]", is: dead}
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 70s, after: 165s}
  sometimes: [suspicion]
  measure:
    moves: "== 6"
