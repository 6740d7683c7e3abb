# A broker hangs briefly, and takes over as the leader while its agent's poll has yet to time out. The former leader hangs meanwhile.
#
# Why this exists: no poll could show the missing replica, so health passed until one of the two polls timed out.
format: 1
name: two-polls-hang
about: A poll that is overdue fails the health check.
seeds: [2775569]
run: {until: 31s}
nodes:
  count: 3
  racks: 2
  config: {recover_after: 30s, scale: 1, act: always, balance: load, balance_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 10MB, traffic: 2MB/s, skew: 10x}
brokers: {like: rabbitmq, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 10005ms, for: 2547ms, broker-fault: {nodes: n3, how: hung}}
  - {at: 12591ms, for: 27475ms, broker-fault: {nodes: n1, how: hung}}
expect: {always: [green-is-true]}
