# A dead broker is drained without agents. Its replicas only just fit on the disks of the others.
#
# Why this exists: a running copy counted twice against its receiver's capacity, so the plan's last moves were given up.
format: 1
name: drain-fills-disks-to-their-limit
about: A plan that only just fits runs as it was shown.
seeds: [222]
run: {warmup: 15s, until: 150s, data: in-place}
nodes:
  list: [{name: n1, rack: r1}, {name: n2, rack: r2}, {name: n3, rack: r3}, {name: n4, rack: r1}, {name: n5}]
  config: {balance: load, copy_rate: 10MB/s}
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 20MB}
  - {name: archive, partitions: 5, replicas: 3, size: 5MB}
brokers:
  like: kafka
  agentless: all
  bandwidth: 100MB/s
  spread: true
  needs: 1
  disks: {sizes: [81MB, 137MB], weights: [2, 4], deletes_after: 1s}
timeline:
  - {at: 20s, broker-crash: n2}
  - {at: 60s, command: {drain: n2}}
expect:
  always: [plan-is-kept]
  eventually:
    - {replicas: 0, at: n2, within: 60s, after: 60s}
