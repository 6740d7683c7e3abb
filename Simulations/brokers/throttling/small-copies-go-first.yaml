# A drain has a few large partitions and many small ones, from four leaders to one receiver.
#
# Why this exists: the large copies took the link first. The small ones, which start a few at a time, then left it idle.
format: 1
name: small-copies-go-first
about: Small copies run beside the large ones, and not after them.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 90s}
nodes: {count: 6, racks: 3, config: {act: on-events, moves_in: 100, moves_out: 100}}
voters: [n1, n2, n3]
topics: |
  logs/0 40MB n1 n2 n6
  logs/1 40MB n2 n4 n6
  logs/2 40MB n4 n5 n6
  logs/3 40MB n5 n1 n6
  logs/4 40MB n1 n2 n6
  logs/5 40MB n2 n4 n6
  logs/6 40MB n4 n5 n6
  logs/7 40MB n5 n1 n6
  orders/0 3MB n1 n2 n6
  orders/1 3MB n2 n4 n6
  orders/2 3MB n4 n5 n6
  orders/3 3MB n5 n1 n6
  orders/4 3MB n1 n2 n6
  orders/5 3MB n2 n4 n6
  orders/6 3MB n4 n5 n6
  orders/7 3MB n5 n1 n6
  orders/8 3MB n1 n2 n6
  orders/9 3MB n2 n4 n6
  orders/10 3MB n4 n5 n6
  orders/11 3MB n5 n1 n6
  orders/12 3MB n1 n2 n6
  orders/13 3MB n2 n4 n6
  orders/14 3MB n4 n5 n6
  orders/15 3MB n5 n1 n6
  orders/16 3MB n1 n2 n6
  orders/17 3MB n2 n4 n6
  orders/18 3MB n4 n5 n6
  orders/19 3MB n5 n1 n6
  orders/20 3MB n1 n2 n6
  orders/21 3MB n2 n4 n6
  orders/22 3MB n4 n5 n6
  orders/23 3MB n5 n1 n6
  orders/24 3MB n1 n2 n6
  orders/25 3MB n2 n4 n6
  orders/26 3MB n4 n5 n6
  orders/27 3MB n5 n1 n6
  orders/28 3MB n1 n2 n6
  orders/29 3MB n2 n4 n6
  orders/30 3MB n4 n5 n6
  orders/31 3MB n5 n1 n6
brokers: {like: kafka, bandwidth: 12MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 35s, direct: {drain: n6}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: "== 0", at: n6, within: 52s, after: 35s}
