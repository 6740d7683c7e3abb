# A broker joins a cluster of four, of which one is empty on purpose. Later the coordinator's agent restarts while the
# replicas are being copied.
#
# Why this exists: a new broker is of no use while it is empty, and an operator who adds one has said what they want.
format: 1
name: joiner-gets-its-share
about: With on-events, a broker that joins empty is filled, and no other one.
seeds: {count: 5, first: 1}
run: {until: 180s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 2, size: 200MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, join: 1}
  - {at: 42s, for: 10s, agent-crash: coordinator}
expect:
  eventually:
    - {replicas: ">= 7", at: n5, within: 10s, after: 170s}
    - {replicas: "== 0", at: n4, within: 10s, after: 170s}
    - {leads: ">= 3", at: n5, within: 10s, after: 170s}
