# A broker is so slow that one of its replicas never catches up. Another one is drained.
#
# Why this exists: copies yield to followers that lag. At the lowest rate this drain would take more than an hour.
format: 1
name: laggard-beside-a-drain
about: A follower that lags at any rate slows copies down only for a while.
seeds: {count: 3, first: 1}
run: {warmup: 140s, until: 750s}
nodes:
  count: 4
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 3GB, constraints: {exclude_leader: [n2, n4]}}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 142s, broker-slow: {nodes: [n2], factor: 1000000x}}
  - {at: 143s, append: {topic: logs, bytes: 1MB}}
  - {at: 150s, direct: {drain: n3}}
expect:
  eventually:
    # If the copy did not yield, it would be over by now.
    - {replicas: ">= 1", at: n3, within: 2s, after: 400s}
    - {replicas: "== 0", at: n3, within: 550s, after: 150s}
