# A broker is replaced by one that has a failed disk.
#
# Why this exists: the replacement was accepted, and then waited for its successor for ever.
format: 1
name: successor-has-a-failed-disk
about: A replacement is refused if its successor cannot take replicas.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 80s, data: in-place}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 5MB n1 n2 n3
  orders/1 5MB n2 n3 n1
brokers: {like: kafka, bandwidth: 100MB/s, disks: {sizes: [400MB, 400MB]}}
timeline:
  - {at: 20s, broker-fault: {nodes: n4, how: disk-fails}}
  - {at: 60s, direct: {replace: n2, by: n4, careful: true}}
expect:
  measure: {moves: "== 0", objections: "== 1"}
