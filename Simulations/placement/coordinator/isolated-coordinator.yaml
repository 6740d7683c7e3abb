# The coordinator, whichever node it is, is cut off from all others. It runs on and still believes that it is the
# coordinator.
#
# Why this exists: a leader that was cut off and keeps giving orders is the classic way to lose data. The old coordinator
# and its successor move the same partitions to different places. Here the old one stops making plans as soon as its
# majority is not renewed in time. The other two voters grant a higher epoch, and the groups refuse every step of the old
# one. The nodes that can reach each other end up with every partition fully replicated among themselves, and know it.
#
# This file says nothing about the time after the cut heals.
format: 1
name: isolated-coordinator
about: A coordinator that is cut off stops planning. Another one takes over and recovers its replicas.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 160s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, cut: "coordinator <-> *"}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - epoch-never-decreases
    - one-change-per-partition
    - quorum-kept
  never:
    - {plan: made, by: cut-off, from: 54s}
    - {member: healthy, is: dead, at: healthy}
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {member: cut-off, is: dead, at: healthy, within: 20s, after: 50s}
    # Slowly: a member that hears no others doubts itself first, and probes less and less often.
    - {member: healthy, is: dead, at: cut-off, within: 100s, after: 50s}
    - {coordinator: agree, at: healthy, within: 20s, after: 53s}
    - {plan: made, by: healthy, within: 60s, after: 55s}
    - {partitions: known, at: healthy, within: 90s, after: 70s}
