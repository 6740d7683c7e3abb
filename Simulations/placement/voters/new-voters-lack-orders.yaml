# Only small datagrams reach the future voters, so they miss a page of orders. The voters are changed meanwhile.
#
# Why this exists: the orders would be lost with the former voters.
format: 1
name: new-voters-lack-orders
about: New voters count only once they have saved all orders.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 24, config: {recover_after: 10m, stabilize: 2s, renew: 1s, act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 7, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 29s, for: 30s, mtu: {way: "* -> n[4-6]", value: 500B}}
  - {at: 30s, direct: {drain: ["n[7-24]"], through: n7}}
  - {at: 45s, change-voters: [n4, n5, n6]}
expect:
  eventually:
    - {says: the voters change to n4 n5 n6, at: n1, within: 2s, after: 55s}
    - {says: the voters are n4 n5 n6, within: 35s, after: 60s}
