# Other data takes most of a disk while the copies of a drain wait for their turn.
#
# Why this exists: a plan can take hours, and the room that it counted on may be gone by then.
format: 1
name: disk-shrinks-amid-drain
about: A planned copy does not start if it does not fit any more.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 4
  config: {recover_after: 10m, moves: 1, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 200MB}
brokers: {like: nats, disk: 10GB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 3s, direct: {cordon: n4}}
  - {at: 30s, broker-slow: {nodes: n4, factor: 10x}}
  - {at: 45s, direct: {uncordon: n4}}
  - {at: 45s, direct: {drain: n3}}
  - {at: 55s, broker-fault: {nodes: n4, how: disk-shrinks}}
expect:
  eventually:
    - {replicas: 2, at: n4, within: 5s, after: 190s}
  measure:
    moves: "== 2"
    changes: "== 4"
