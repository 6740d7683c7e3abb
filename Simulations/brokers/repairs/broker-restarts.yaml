# One broker after the other fails while its agent runs on: two restart, one is down for a minute, and one comes back with
# an empty disk. In between an agent crashes while its broker runs on.
#
# Why this exists: an agent and its broker are two processes, and an upgrade restarts them at different times. An agent that
# takes its broker's silence for an empty disk causes useless copies (Helix #518: far too sensitive to such events). Groups
# without a leader elect another one by themselves. Data on an intact disk is still there after the restart. Data on a lost
# disk is copied again to the same broker.
format: 1
name: broker-restarts
about: Brokers restart while their agents run, and only the replicas of a lost disk are copied.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s, stall_after: 30s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, broker-restart: n1}
  - {at: 65s, append: {topic: orders, bytes: 1MB}}
  - {at: 70s, for: 5s, broker-crash: n2}
  - {at: 90s, for: 60s, broker-crash: n3}
  - {at: 100s, append: {topic: orders, bytes: 5MB}}
  - {at: 170s, for: 5s, agent-crash: n4}
  - {at: 200s, broker-restart: {n6: lose}}
expect:
  always:
    - quorum-kept
    - replacement-first
    - acknowledged-data-kept
    - plan-settles
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {partitions: replicated, within: 30s, after: 160s}
    - {partitions: replicated, within: 60s, after: 205s}
    - {partitions: known, at: all, within: 70s, after: 205s}
  sometimes: [leader-change]
  measure:
    # Six replicas were on the disk that was lost.
    moves: "== 6"
