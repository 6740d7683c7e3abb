# One of three zones is down for two minutes: four of twelve brokers, at the same moment.
#
# Why this exists: if a third of the cluster disappears at once, the reason is a switch, a power feed or a wrong firewall
# rule, and the nodes will be back. A controller that starts to copy a third of all data to the survivors saturates and
# overfills them (OpenSearch #938), long before the zone returns, and then copies everything back. With one replica in each
# zone nothing is lost and nothing has to move. The groups elect other leaders, and the plan waits and says so.
format: 1
name: zone-loss
about: The loss of a zone moves no replica. All partitions have a leader meanwhile, and the zone comes back unchanged.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 12
  zones: {a: 33.4%, b: 33.3%, c: 33.3%}
  racks: 12
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n5, n9]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, for: 120s, crash: b}
expect:
  always:
    - quorum-kept
    - recovery-after-delay
    - acknowledged-data-kept
    - everything-explained
  never:
    - {member: healthy, is: dead}
    - {plan: copies, by: all, from: 80s}
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 60s, after: 201s}
    - {partitions: known, at: all, within: 60s, after: 201s}
  sometimes: [leader-change]
  measure:
    moves: "== 0"
