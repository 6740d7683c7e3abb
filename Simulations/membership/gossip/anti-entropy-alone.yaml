# Gossip is off: the nodes neither attach claims to their probes nor send them separately. Nodes join, leave and crash.
#
# Why this exists: gossip stops after some repetitions, so now and then a member misses a claim, and views that differ stay
# different (CASSANDRA-11740; ringpop compares checksums and repairs in one direction only). Here every packet carries a
# digest of the sender's view, and two members with different digests compare their lists. That alone must bring all members
# to the same view. No datagram is lost in this test: without gossip a refutation is slow, and a wrongly accused member
# might be declared dead.
format: 1
name: anti-entropy-alone
about: Without any gossip, comparing digests brings all members to the same view within seconds.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 130s}
nodes:
  count: 16
  config: {without: [piggyback, burst-gossip]}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, join: 2}
  - {at: 45s, crash: n5}
  - {at: 100s, leave: n6}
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
    - {member: healthy, is: dead}
  eventually:
    - {members: 18, at: all, within: 15s, after: 30s}
    # Suspicions are not confirmed without gossip, so the longest timeout applies.
    - {member: n5, is: dead, at: all, within: 50s, after: 45s}
    - {member: n6, is: left, at: all, within: 15s, after: 100s}
    - {views: agree, within: 15s, after: 100s}
  sometimes: [comparison, page]
