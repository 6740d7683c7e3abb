# A drain is cancelled just as its member is added. The next plan finishes it, and is rolled back.
#
# Why this exists: the queue would get its fourth member back, and keep it.
format: 1
name: rollback-after-a-late-add
about: A rollback does not restore the surplus of an unfinished move.
run: {warmup: 10s, until: 200s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n5]
topics: |
  orders/0 100MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 10MB/s}
timeline:
  - {at: 14s, direct: {cordon: n5}}
  - {at: 15s, direct: {drain: n3}}
  - {at: 15005ms, direct: cancel}
  - {at: 60s, direct: resume}
  - {at: 100s, direct: rollback}
expect:
  eventually:
    - {partitions: replicated, within: 10s, after: 180s}
