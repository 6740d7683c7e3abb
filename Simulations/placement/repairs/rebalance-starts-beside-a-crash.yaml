# A rebalance that was planned earlier starts just after its source has crashed. The source returns during the copy.
#
# Why this exists: that move rightly removes the replica that has returned, which a repair must not do.
format: 1
name: rebalance-starts-beside-a-crash
about: A move is no repair of a node that has been down only for a moment.
seeds: [12491]
run: {warmup: 40s, until: 10m, quiet: 6m}
nodes:
  count: 4
  racks: 4
  config: {recover_after: 30s, stall_after: 60s, flap_quiet: 30s, flap_window: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 9, replicas: 3, size: 10MB}
  - {name: logs, partitions: 6, replicas: 2, size: 1000MB}
brokers: {foreign: true, votes: none}
timeline:
  - {from: 50s, to: 4m, every: about 40s, pick: [cut, pause, crash, loss, order], swarm: true}
  - {at: 129s, for: 60s, broker-crash: n3}
  - {at: 164s, for: 63s, crash: n1}
expect:
  eventually:
    - {partitions: replicated, within: 5m, after: quiet}
    - {views: agree, within: 60s, after: quiet}
