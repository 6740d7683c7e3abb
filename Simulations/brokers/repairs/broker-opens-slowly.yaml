# Two brokers restart, and each takes twenty seconds to open its logs. Until then it reports that it holds nothing.
#
# Why this exists: while a broker replays a long log, its full report is empty. A coordinator that takes this for a lost
# disk takes its votes away within seconds and removes its replicas, so that the broker deletes good data. Such a report
# must count like the death of a node: before `recover_after` nothing is copied, and no vote is lost.
format: 1
name: broker-opens-slowly
about: Brokers that report for a while that they hold nothing keep their votes and their data.
seeds: {count: 20, first: 1}
run: {warmup: 60s, until: 160s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 70s, for: 20s, broker-lie: {nodes: n4, how: empty}}
  - {at: 100s, for: 20s, broker-lie: {nodes: n6, how: empty}}
expect:
  always:
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - acknowledged-data-kept
    - everything-explained
  eventually:
    - {partitions: replicated, within: 5s, after: 60s}
    - {partitions: replicated, within: 20s, after: 120s}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
