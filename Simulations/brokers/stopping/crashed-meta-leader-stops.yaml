# An operator waits to stop a member of JetStream's meta group. It becomes the leader, and then its server crashes.
#
# Why this exists: a broker that is down leads nothing, so its stop need not wait until the others have noticed that.
format: 1
name: crashed-meta-leader-stops
about: A node whose broker has crashed can stop, although it has led the metadata quorum.
seeds: [8462265]
nodes:
  count: 9
  racks: 3
  config:
    recover_after: 30s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: on-events
    balance: counts
voters: [n1, n2, n4]
topics:
- {name: orders, partitions: 6, replicas: 3, size: 100MB}
brokers: {like: nats, cancels: true, disk: 100GB, quorum: [n1, n2, n3], agentless: n3}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 45658ms, stop-when-safe: {nodes: n2, down: 5s}}
- {at: 50864ms, for: 41098ms, cut: n1 <-> *}
- {at: 59015ms, for: 9007ms, broker-crash: n2}
run: {until: 70s}
expect:
  always: [stops-unnoticed]
  eventually:
    - {member: n2, is: left, at: n4, within: 8s, after: 59s}
