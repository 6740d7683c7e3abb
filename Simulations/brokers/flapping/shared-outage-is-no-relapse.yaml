# All brokers stop twice. Later one of them crashes.
#
# Why this exists: an outage of the network or of the whole cluster says nothing against any one node.
format: 1
name: shared-outage-is-no-relapse
about: An outage of most nodes counts against none of them.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 250s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  orders/2 10MB n3 n4 n5
  orders/3 10MB n4 n5 n1
  orders/4 10MB n5 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 20s, broker-crash: all}
  - {at: 110s, for: 20s, broker-crash: all}
  - {at: 190s, for: 20s, broker-crash: n4}
expect:
  eventually:
    - {leads: 0, at: n4, within: 1s, after: 208s}
    - {leads: ">= 1", at: n4, within: 30s, after: 210s}
