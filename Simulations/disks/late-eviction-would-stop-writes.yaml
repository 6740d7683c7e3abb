# A disk is drained to the other one, which then fills. The topic has one replica and a minimum of two.
#
# Why this exists: the replica went to another broker, and its writes stopped although no operator had accepted that.
format: 1
name: late-eviction-would-stop-writes
about: A drain that was accepted without a flag stops no writes later.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 250s, data: in-place}
nodes: {count: 3, config: {act: on-events, copy_rate: 5MB/s}}
voters: [n1, n2, n3]
topics: |
  orders/0 300MB n2
brokers: {like: kafka, bandwidth: 20MB/s, needs: 2, caps_needs: true, disks: {sizes: [1GB, 1GB]}}
timeline:
  - {at: 50s, direct: {drain: n2, disk: /d1}}
  - {at: 55s, broker-fault: {nodes: n2, how: disk-fills}}
expect:
  measure: {objections: "== 0", moves: "== 0"}
