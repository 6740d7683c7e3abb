# A drain gives streams new members, which lead them as soon as they have caught up.
#
# Why this exists: a new leader's last report was from the time of its copy, so health failed for a moment.
format: 1
name: new-leader-has-just-copied
about: Health holds while new members take over as leaders.
seeds: [1, 2, 3, 4, 5, 6, 26, 31]
run: {warmup: 30s, until: 70s}
nodes: {count: 6, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: logs, partitions: 12, replicas: 2, size: 20MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, direct: {drain: n1}}
expect:
  measure: {unhealthy: "== 0"}
