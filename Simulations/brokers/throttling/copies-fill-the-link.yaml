# One leader sends twenty partitions of 12 MB over a link of 12 MB/s.
#
# Why this exists: the link idled between two copies, and that was taken for its capacity.
format: 1
name: copies-fill-the-link
about: The next copy begins before the link is idle.
seeds: {count: 2, first: 1}
run: {warmup: 30s, until: 65s}
nodes: {count: 4, config: {act: on-events, moves_in: 100, moves_out: 100}}
voters: [n1, n2, n3]
topics: |
  orders/0 12MB n1 n2 n3
  orders/1 12MB n1 n2 n3
  orders/2 12MB n1 n2 n3
  orders/3 12MB n1 n2 n3
  orders/4 12MB n1 n2 n3
  orders/5 12MB n1 n2 n3
  orders/6 12MB n1 n2 n3
  orders/7 12MB n1 n2 n3
  orders/8 12MB n1 n2 n3
  orders/9 12MB n1 n2 n3
  orders/10 12MB n1 n2 n3
  orders/11 12MB n1 n2 n3
  orders/12 12MB n1 n2 n3
  orders/13 12MB n1 n2 n3
  orders/14 12MB n1 n2 n3
  orders/15 12MB n1 n2 n3
  orders/16 12MB n1 n2 n3
  orders/17 12MB n1 n2 n3
  orders/18 12MB n1 n2 n3
  orders/19 12MB n1 n2 n3
brokers: {like: kafka, bandwidth: 12MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 35s, direct: {drain: n3}}
expect:
  always: [no-harm]
  eventually:
    - {replicas: "== 0", at: n3, within: 26s, after: 35s}
