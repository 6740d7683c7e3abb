# In the middle of a recovery an operator pauses all moves, and resumes them more than a minute later.
#
# Why this exists: when the disks are overloaded, operators first need a way to stop all moves (Cruise Control #253: stop
# does not stop it), and it must not leave half-finished changes behind. Here steps under way are finished, no group gets a
# new one, and afterwards the moves continue without copying anything twice.
format: 1
name: pause-and-resume
about: After a pause no group accepts another step until the operator resumes, and nothing is copied twice.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 20s, stabilize: 2s, renew: 1s, stall_after: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 50MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 80s, when: {after: 2..6}, direct: {pause: true, through: n7}}
  - {at: 180s, direct: {resume: true, through: n6}}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - plan-settles
    - everything-explained
  never:
    - {plan: made, by: all, from: 130s, to: 180s}
  eventually:
    # The recovery was not finished during the pause.
    - {replicas: ">= 1", at: n5, within: 1s, after: 178s}
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 70s, after: 185s}
  measure:
    # 72 replicas on nine nodes.
    moves: "== 8"
    objections: "== 0"
