# Eight of twenty-four members crash one after the other, and each restarts after a different time, from three to ten
# seconds: before it is suspected, during the suspicion, at the moment when the suspicion expires, and after it was declared
# dead.
#
# Why this exists: if a timer belongs to the member and not to its incarnation, it kills the restarted member (DAOS-19148,
# seconds after it rejoined). A detector that remembers the silence does the same (akka.net #4940). So all claims and timers
# against the former life end when the new one begins.
format: 1
name: rejoin-before-verdict
about: A suspicion of a member's former life never causes the death of its new one.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 140s}
nodes: {count: 24}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 3000ms, crash: n1}
  - {at: 32s, for: 4000ms, crash: n2}
  - {at: 44s, for: 4500ms, crash: n3}
  - {at: 56s, for: 5000ms, crash: n4}
  - {at: 68s, for: 5500ms, crash: n5}
  - {at: 80s, for: 6000ms, crash: n6}
  - {at: 92s, for: 8000ms, crash: n7}
  - {at: 104s, for: 10000ms, crash: n8}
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
    - {member: "n[9-24]", is: suspect}
    - {member: n1, is: dead, from: 25000ms}
    - {member: n2, is: dead, from: 38000ms}
    - {member: n3, is: dead, from: 50500ms}
    - {member: n4, is: dead, from: 63000ms}
    - {member: n5, is: dead, from: 75500ms}
    - {member: n6, is: dead, from: 88000ms}
    - {member: n7, is: dead, from: 102000ms}
    - {member: n8, is: dead, from: 116000ms}
  eventually:
    - {member: n1, is: alive, at: all, within: 2s, after: 23000ms}
    - {member: n2, is: alive, at: all, within: 2s, after: 36000ms}
    - {member: n3, is: alive, at: all, within: 2s, after: 48500ms}
    - {member: n4, is: alive, at: all, within: 2s, after: 61000ms}
    - {member: n5, is: alive, at: all, within: 2s, after: 73500ms}
    - {member: n6, is: alive, at: all, within: 2s, after: 86000ms}
    - {member: n7, is: alive, at: all, within: 2s, after: 100000ms}
    - {member: n8, is: alive, at: all, within: 2s, after: 114000ms}
    - {views: agree, within: 5s, after: quiet}
  sometimes: [suspicion-timeout, confirmation, rejoin-new-epoch, rejoin-after-death]
