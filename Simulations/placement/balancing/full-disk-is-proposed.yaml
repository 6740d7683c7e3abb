# With the settings of `muster init`, a disk fills up while another node is down for maintenance.
#
# Why this exists: proposals waited until no node was away, so the operator had nothing to approve.
format: 1
name: full-disk-is-proposed
about: The relief of a full disk is proposed while another node is away.
seeds: {count: 3, first: 1}
voters: [n1, n2, n3]
run: {until: 400s}
nodes: {count: 5, config: {act: on-events, balance: load}}
topics:
  - {name: orders, partitions: 40, replicas: 2, size: 20MB}
  - {name: wide, partitions: 1, replicas: 3, size: 1kB}
brokers: {like: kafka, disk: 10GB}
timeline:
  - {at: 100s, direct: {maintenance: n3, lasts: 30m}}
  - {at: 110s, crash: n3}
  - {at: 120s, for: 279s, broker-fault: {nodes: n2, how: disk-fills}}
  - {at: 200s, approve: {}}
expect:
  eventually:
    - {replicas: "== 41", at: n2, within: 2s, after: 195s}
    - {replicas: "<= 38", at: n2, within: 100s, after: 200s}
