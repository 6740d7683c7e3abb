# For three minutes four of five datagrams that one of thirty-two members sends are lost. It receives everything.
#
# Why this exists: such a member is neither alive nor dead. Some of its accusations and refutations arrive. So it is
# suspected, refutes and is suspected again, while all others exchange claims about it (Rapid, figure 10). Whatever happens
# to this member, no other one may be affected.
format: 1
name: lossy-sender
about: A member that loses most of what it sends causes no deaths of others.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 250s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 180s, loss: {rate: 80%, way: "n1 -> *"}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - current-lists-complete
    - datagram-fits-mtu
    - traffic-bounded
  never:
    - {member: "n[2-32]", is: dead, at: all}
    - {member: "n[2-32]", is: suspect, at: "n[2-32]", longer_than: 5s}
  eventually:
    - {views: agree, within: 15s, after: quiet}
    - {suspects: "<= 0", within: 15s, after: quiet}
  sometimes: [suspicion, refutation]
  measure:
    suspects_peak: "<= 3"
    messages_per_node_second: "<= 4"
