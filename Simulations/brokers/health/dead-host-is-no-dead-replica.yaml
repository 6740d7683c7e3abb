# A NATS host dies. Its leaders miss it long before gossip declares it dead.
#
# Why this exists: its own last report showed it as reachable, so status said that its broker was running.
format: 1
name: dead-host-is-no-dead-replica
about: Replicas on a host that has just died are reported as an unreachable broker.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 45s}
nodes: {count: 4, config: {act: on-events, suspicion: 25}}
voters: [n1, n2, n3]
topics: |
  alerts/0 1MB n1 n2 n4
  billing/0 1MB n4 n3
brokers: {like: nats}
timeline:
  - {at: 30s, crash: n4}
expect:
  eventually:
    - {reports: broker-unreached, about: n4, at: n1, within: 15s, after: 30s}
