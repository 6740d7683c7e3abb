# A broker dies. Before its replicas are recovered elsewhere, the agents of all voters restart.
#
# Why this exists: each voter used to count how long it had missed a dead node from its own start. If one voter was dead,
# the restart of one other voter was enough to start the count again. So every step of an upgrade postponed the recovery by
# a quarter of an hour.
format: 1
name: absence-outlasts-restarts
about: A dead node is replaced after the usual time, although the voters restarted meanwhile.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 220s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 5MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, crash: n3}
  - {at: 100s, for: 4s, agent-crash: [n1, n2]}
expect:
  always: [quorum-kept, recovery-after-delay, everything-explained]
  eventually:
    - {partitions: replicated, within: 30s, after: 118s}
