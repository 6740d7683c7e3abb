# For half an hour a broker is down for twenty seconds and up for twenty, again and again. Each time it is declared dead,
# but it never stays away long enough to be replaced.
#
# Why this exists: a bad disk or an out-of-memory loop makes a node come and go all night. Systems that repair at once copy
# its data away and back each time (akka #23830, CC #1137: self-healing at the wrong time; scylladb had to damp it by hand),
# and the copying brings the rest down. The bound is two moves per hour. Here there should be none, because a node that is
# back in time has lost nothing.
format: 1
name: flap-half-hour
about: A broker that flaps for half an hour causes at most one move.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 2000s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 60s, stabilize: 2s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 100s, for: 30m, flap: {nodes: n5, down: 20s, up: 20s}}
expect:
  always:
    - quorum-kept
    - recovery-after-delay
    - everything-explained
  never:
    - {member: healthy, is: dead}
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 30s, after: 1901s}
    - {member: n5, is: alive, at: all, within: 30s, after: 1901s}
  sometimes: [suspicion-timeout, rejoin-after-death]
  measure:
    moves: "<= 1"
