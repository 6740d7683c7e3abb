# A broker dies for good. Its replicas are placed on the surviving nodes, and its partitions get other leaders.
#
# Why this exists: this is the purpose of Muster. Without it, a cluster runs one replica short until an operator reacts. A
# careless balancer moves far more than was lost, puts two replicas into one rack, or takes a vote away before the successor
# has caught up, so that the next crash loses data. Here only the dead broker's replicas may move, each copy is complete
# before it gets a vote, and afterwards all nodes know what the groups have committed.
format: 1
name: broker-death-replacement
about: A dead broker's replicas are placed on live nodes in distinct racks, and nothing else moves.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 150s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
  - {name: audit, partitions: 6, replicas: 3, size: 5MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, crash: n5}
expect:
  always:
    - moves-near-optimum
    - incarnation-monotonic
    - no-resurrection
    - datagram-fits-mtu
    - replicas-in-distinct-racks
    - one-change-per-partition
    - epoch-never-decreases
    - quorum-kept
  never:
    - {member: healthy, is: dead}
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {partitions: known, at: all, within: 10s, after: 40s}
    - {plan: made, by: "n[1-3]", within: 60s, after: 50s}
    - {partitions: replicated, within: 60s, after: 60s}
    - {partitions: known, at: all, within: 70s, after: 60s}
  measure:
    # 18 partitions of three replicas on six nodes: nine on each.
    moves: "== 9"
    false_deaths: "== 0"
