# An operator accepts the loss of a server's consumers. The server returns before the repair, and later fails again.
#
# Why this exists: the consumer has gone on since, and the operator has not accepted that loss.
format: 1
name: accepted-loss-ends-at-return
about: An accepted loss does not cover a later failure.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 170s}
nodes: {count: 5, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1MB n1 n2 n3
  logs/0 1MB n1 n2 n3
brokers: {like: nats, lone_consumers: {nodes: n3, topics: [orders]}}
timeline:
  - {at: 30s, for: 16s, broker-crash: n3}
  - {at: 44s, direct: {accept-loss: n3}}
  - {at: 90s, crash: n3}
expect:
  eventually:
    - {reports: data-loss, about: n3 orders/0/n3, at: [n1, n2], within: 20s, after: 140s}
  measure: {objections: "== 0"}
