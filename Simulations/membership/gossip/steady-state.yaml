# Thirty-two members run for ten minutes in which nothing happens.
#
# Why this exists: a detector also has a cost in the years without a fault. A protocol with occasional wrong suspicions
# moves data for nothing, and one whose load grows with the cluster limits its size. Each member may cost one sent ping and
# one answered ping per period, at any size (SWIM, figure 2: 1.98 to 2.15).
format: 1
name: steady-state
about: Without faults no member is suspected, and each member sends two messages per period.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 620s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
    - traffic-bounded
  never:
    - {member: all, is: suspect}
    - {member: all, is: dead}
  eventually:
    - {members: "== 32", at: all, within: 1s, after: 20s}
  measure:
    suspicions: "== 0"
    accusations: "== 0"
    view_sizes: "== 1"
    messages_per_node_second: [">= 1.95", "<= 2.05"]
