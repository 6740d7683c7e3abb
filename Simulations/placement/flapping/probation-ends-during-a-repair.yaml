# The only free node of a rack is flapping when a repair begins, and no longer when it ends.
#
# Why this exists: the check of the racks judged the repair's target by the nodes that were flapping at its end.
format: 1
name: probation-ends-during-a-repair
about: A repair that has avoided a flapping node is finished, even if that node is trusted again.
seeds: [12186]
run: {warmup: 40s, until: 10m, quiet: 6m}
nodes:
  count: 7
  racks: 3
  config: {recover_after: 30s, stall_after: 60s, flap_quiet: 30s, flap_window: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 3, size: 500MB}
  - {name: logs, partitions: 3, replicas: 3, size: 1000MB}
brokers: {}
timeline:
  - {from: 50s, to: 4m, every: about 20s, pick: [cut, pause, crash, loss, order], swarm: true}
  - {at: 54s, for: 59s, crash: n2}
  - {at: 152s, join: 1}
expect:
  eventually:
    - {partitions: replicated, within: 5m, after: quiet}
    - {views: agree, within: 60s, after: quiet}
