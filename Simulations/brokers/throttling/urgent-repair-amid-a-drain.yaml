# A drain has yielded to followers that lag. Then a broker dies, and the same leader has the last replica of another
# partition. The links carry 200 MB/s, but followers fall behind while copies take more than 40 MB/s.
#
# Why this exists: the repair must not keep to the drain's rate, and the drain must not go on at the repair's.
# Nor may the drain count as stalled because its followers lag now and then, or those followers be rebuilt.
format: 1
name: urgent-repair-amid-a-drain
about: An urgent repair takes the whole link, and the copies after it yield again.
seeds: {count: 3, first: 1}
run: {warmup: 600s, until: 1700s}
nodes:
  count: 5
  config: {act: on-events, recover_after: 60s, stall_after: 2m}
voters: [n1, n4, n5]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 36GB}
  - {name: archive, partitions: 1, replicas: 2, size: 60GB}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka, bandwidth: 200MB/s, spare: 40MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  # So n1 leads all, and each topic has its follower on another node.
  - {at: 10s, for: 30s, crash: n2}
  - {at: 20s, create: archive}
  - {at: 22s, for: 18s, crash: n3}
  - {at: 35s, create: logs}
  - {at: 610s, direct: {drain: n3}}
  - {at: 640s, crash: n2}
expect:
  eventually:
    - {replicas: "== 0", at: n2, within: 455s, after: 640s}
    # At the repair's rate the drain would be over by now.
    - {replicas: ">= 1", at: n3, within: 2s, after: 1250s}
    - {replicas: "== 0", at: n3, within: 450s, after: 1250s}
