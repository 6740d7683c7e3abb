# NATS has unique_tag, and one of three zones dies. The other zones refuse its replicas. Then a server starts in the lost zone.
#
# Why this exists: the repairs kept their refused targets, although they had copied nothing.
format: 1
name: refused-repair-takes-a-new-server
about: A repair that is refused at its first step gives way to the next plan.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 9, racks: 3, config: {act: on-events, recover_after: 10s}}
voters: [n1, n2, n4]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n4 n5 n6
brokers: {like: nats, tell_racks: true}
timeline:
  - {at: 25s, crash: [n3, n6, n9]}
  - {at: 170s, restart: n9}
expect:
  eventually:
    - {partitions: replicated, within: 40s, after: 170s}
