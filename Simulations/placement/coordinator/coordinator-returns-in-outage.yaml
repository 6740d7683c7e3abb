# While a voter is down, the coordinator restarts and knows nothing but its promises. Then an operator drains a node. The
# coordinator has to place replicas of groups that have a member it has never heard of.
#
# Why this exists: members do not exchange the attributes of dead nodes. So a coordinator that started later did not know
# the rack of the missing node, and treated its replicas as if they were in no rack. It put drained replicas, and others
# that had no need to move, into that rack, and moved them away again when the node came back. Now voters tell each other
# the racks of missing nodes.
format: 1
name: coordinator-returns-in-outage
about: A coordinator that starts while a node is down puts no replica into the rack of that node's replicas.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s, stall_after: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 50MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, for: 45s, crash: n3}
  - {at: 58s, for: 10s, crash: n1}
  - {at: 75s, direct: {drain: n5, through: n8}}
expect:
  always:
    - moves-near-optimum
    - replicas-in-distinct-racks
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - plan-settles
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {replicas: 0, at: n5, within: 100s, after: 75s}
    - {coordinator: agree, within: 60s, after: 110s}
  measure:
    # 72 replicas on nine nodes: eight on the drained node.
    moves: "== 8"
