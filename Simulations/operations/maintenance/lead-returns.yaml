# A machine restarts. Soon after, its broker gets its leaders back, as in Kafka.
#
# Why this exists: Muster balanced the leaders by the nodes that led at that moment. It had to do so again once the broker
# had returned the lead. That made 65 changes of leaders, where the restart alone took 42.
format: 1
name: lead-returns
about: A restart causes only the changes in which its leaders leave and return.
seeds: {count: 10, first: 1}
run: {warmup: 60s, until: 150s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 3, size: 1MB}
brokers: {foreign: true, votes: none, bandwidth: 100MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, for: 8s, crash: n2}
expect:
  always: [acknowledged-data-kept, epoch-never-decreases, plan-settles]
  eventually:
    - {partitions: replicated, within: 30s, after: 90s}
  measure:
    # The node leads four of twenty partitions.
    leader_changes: "<= 8"
    unlawful_steps: "== 0"
