# The streams need a tag that one server lacks. Another server dies, and each of its streams has a place on a server with
# the tag.
#
# Why this exists: the repair insisted on the server that NATS refused until the move had stalled, ten minutes later. Then
# that server was blamed.
format: 1
name: target-refused
about: A target that the broker refuses is replaced within seconds.
seeds: {count: 20, first: 1}
run: {warmup: 60s, until: 130s}
nodes:
  count: 5
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, stall_after: 40s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 0s, broker-fault: {nodes: n5, how: refused}}
  - {at: 60s, crash: n3}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {partitions: replicated, within: 45s, after: 61s}
  measure:
    blamed: "== 0"
