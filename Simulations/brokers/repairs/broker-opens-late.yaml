# While a lost node's replicas are copied, three brokers in turn report for three seconds that they hold nothing. Then they
# report the same replicas as before.
#
# Why this exists: a broker that restarts answers before it has opened its logs, and its first full report is empty. A
# coordinator that takes this for a lost disk copies data that was never lost (Helix #518: far too sensitive to such
# events). While moves are under way groups change all the time, so no waiting for a quiet moment prevents it.
format: 1
name: broker-opens-late
about: Brokers that report nothing for some seconds lose nothing, and nothing is copied for them.
seeds: {count: 5, first: 1}
run: {warmup: 90s, until: 260s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 4s, renew: 1s, stall_after: 300s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
brokers: {bandwidth: 10MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 110s, crash: n5}
  - {at: 127s, for: 3s, broker-lie: {nodes: n4, how: empty}}
  - {at: 132s, for: 3s, broker-lie: {nodes: n7, how: empty}}
  - {at: 137s, for: 3s, broker-lie: {nodes: n9, how: empty}}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - one-change-per-partition
    - replacement-first
    - acknowledged-data-kept
    - plan-settles
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 90s}
    - {partitions: replicated, within: 100s, after: 150s}
    - {partitions: known, at: healthy, within: 100s, after: 150s}
  measure:
    # 36 replicas on nine nodes: four on the lost node.
    moves: "== 4"
    # The partition that the lost node led. Brokers that are silent for seconds keep the lead.
    leader_changes: "== 1"
