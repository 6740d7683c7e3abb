# The fetcher of a Kafka broker dies, and that broker is the only one in its rack.
#
# Why this exists: the check blamed the repair for leaving that rack, although no replica can be rebuilt there.
format: 1
name: broken-fetcher-is-no-free-rack
about: A rack whose only broker cannot fetch should not count as free.
seeds: [523495855]
run: {warmup: 30s, until: 109s, ends: settled}
nodes:
  count: 4
  racks: 3
  config: {recover_after: 40s, stall_after: 40s, act: on-events, scale: 1}
voters: [n1, n2, n3]
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n2 n3 n4
  orders/2 100MB n3 n4 n1
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n1
  logs/3 1MB n4 n1 n2
brokers: {like: kafka, bandwidth: 10MB/s, idle: logs}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 38s, for: 190s, broker-fault: {nodes: n2, how: fetcher-dies}}
expect: {always: [replicas-in-distinct-racks]}
