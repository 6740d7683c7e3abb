# A broker is drained while another one copies its replicas again, slowly. The drain's copy waits for that. Followers fall
# behind while copies take more than 40 MB/s.
#
# Why this exists: a copy that has not begun must not count as one that the writes outrun, for which the rate doubles.
format: 1
name: copy-waits-for-a-follower
about: A copy that begins late yields like any other.
seeds: {count: 5, first: 1}
run: {warmup: 140s, until: 900s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 6GB, constraints: {exclude_leader: [n2, n4]}}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka, spare: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 145s, broker-crash: n2}
  - {at: 150s, broker-restart: {n2: lose}}
  - {at: 151s, for: 180s, broker-slow: {nodes: n2, factor: 3x}}
  - {at: 170s, direct: {drain: n3}}
expect:
  eventually:
    # At the speed of the links it would be over by now.
    - {replicas: ">= 1", at: n3, within: 2s, after: 430s}
    - {replicas: "== 0", at: n3, within: 470s, after: 430s}
