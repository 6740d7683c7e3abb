# Other data fills the disk of a broker. The load is even.
#
# Why this exists: half an hour is too long to wait for a disk that is filling.
format: 1
name: full-disk-is-relieved
about: A disk above 85 % gives up replicas at once.
seeds: {count: 3, first: 1}
run: {until: 200s}
nodes:
  count: 4
  config: {balance: load}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 40, replicas: 3, size: 20MB}
brokers: {like: nats, disk: 10GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 139s, broker-fault: {nodes: n2, how: disk-fills}}
expect:
  eventually:
    - {replicas: "<= 36", at: n2, within: 60s, after: 60s}
