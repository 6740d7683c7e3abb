# The settings of one agent name another rack than its broker does.
#
# Why this exists: one of the two is wrong, and balancing by the wrong one puts replicas into one rack.
format: 1
name: racks-differ
about: Nothing is balanced, every agent says why, and lost replicas are still replaced.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 160s}
nodes:
  count: 6
  racks: 3
  own: {n2: {domain: r9}}
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, tell_racks: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 15s, agent-stop: n2}
  - {at: 55s, direct: {cordon: n5}}
  - {at: 60s, broker-crash: n3}
expect:
  never:
    - {plan: copies, by: all, from: 0s, to: 60s}
  eventually:
    - {reports: racks-differ, about: n2 r9, within: 10s}
    - {partitions: replicated, within: 70s, after: 85s}
