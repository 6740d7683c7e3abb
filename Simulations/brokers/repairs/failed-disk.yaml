# One of the disks of a broker fails, and the broker goes on running.
#
# Why this exists: the replicas on that disk showed as catching up for ever, and nothing was repaired.
format: 1
name: failed-disk
about: The failed disk is named, and its replicas are replaced after recover_after.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 180s}
nodes:
  count: 5
  config: {recover_after: 40s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, broker-fault: {nodes: n2, how: disk-fails}}
expect:
  always: [green-is-true]
  never:
    - {plan: copies, by: all, from: 60s, to: 98s}
  eventually:
    - {reports: disk-failed, about: n2 /data/b, within: 12s, after: 60s}
    - {partitions: replicated, within: 60s, after: 100s}
