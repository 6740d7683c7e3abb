# Five copies share a copy_rate that is lower than the writes to their partitions.
#
# Why this exists: Muster's own limit stops them, so their receivers are not to blame.
format: 1
name: writes-take-the-whole-copy-rate
about: A copy that the rate limit starves is not blamed on its receiver.
seeds: [754]
run: {warmup: 15s, until: 600s, data: in-place}
nodes:
  list: [{name: n1, rack: r1}, {name: n2, rack: r2}, {name: n3, rack: r3}, {name: n4, rack: r1}, {name: n5}]
  config: {act: on-events, stall_after: 40s, balance: load, copy_rate: 4MB/s}
topics:
  - {name: orders, partitions: 5, replicas: 1, size: 20MB, traffic: 1MB/s}
  - {name: archive, partitions: 5, replicas: 2, size: 5MB}
brokers: {like: kafka, cordons: true, bandwidth: 100MB/s, spread: true, idle: [archive], needs: 1, caps_needs: true, disks: {sizes: [43MB, 350MB], weights: [3, 3], deletes_after: 60s}}
voters: [n1]
timeline:
  - {at: 15s, direct: pause}
  - {at: 60s, direct: {resume: true, through: n2}}
  - {at: 60s, resize: {topic: orders, replicas: 2, through: n2, lower: true}}
expect: {always: [blame-is-true], measure: {blamed: "== 0"}}
