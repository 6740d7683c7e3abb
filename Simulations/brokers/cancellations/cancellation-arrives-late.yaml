# An operator reassigns a replica to a broker that is down. Muster's cancellation is delayed until that broker is back.
#
# Why this exists: the outdated step would cancel a reassignment that can now finish.
format: 1
name: cancellation-arrives-late
about: A step that was made while a target was down is void after its return.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 80s}
nodes: {count: 4, config: {act: on-events, recover_after: 10s, probe: 30s, timeout: 10s}}
voters: [n1]
topics: |
  orders/0 2GB n2 n1 n3
brokers: {like: kafka}
timeline:
  - {at: 21s, reassign: orders}
  - {at: 23s, for: 22s, broker-crash: n4}
  - {at: 32s, for: 28s, latency: {way: "* -> n2", value: 9s}}
expect:
  always: [no-harm]
