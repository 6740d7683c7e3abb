# A drain transfers one stream's leadership twice, two seconds apart.
#
# Why this exists: two polls in a row each met one of the elections, so health failed until the next poll.
format: 1
name: two-elections-in-one-move
about: Two leader changes in one move raise no alarm.
seeds: [18, 10]
run: {warmup: 30s, until: 70s}
nodes: {count: 6, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: logs, partitions: 12, replicas: 3, size: 20MB}
brokers: {like: nats, keeps_dead: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 35s, direct: {drain: n1}}
expect:
  measure: {unhealthy: "== 0"}
