# Every minute another balancer puts all replicas back on the first brokers. Later a broker dies, and the operator resumes.
#
# Why this exists: two balancers made 54 copies in 100 seconds where 6 were needed, without a warning.
format: 1
name: another-balancer
about: If its moves are undone again and again, Muster says so and only repairs.
seeds: {count: 5, first: 1}
run: {warmup: 50s, until: 460s}
nodes: {count: 6, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, undo: orders}
  - {at: 120s, undo: orders}
  - {at: 180s, undo: orders}
  - {at: 240s, undo: orders}
  - {at: 300s, crash: n3}
  - {at: 390s, direct: resume}
expect:
  never:
    - {plan: copies, by: all, from: 200s, to: 300s}
  eventually:
    - {reports: another-balancer, within: 20s, after: 180s}
    - {partitions: replicated, within: 50s, after: 330s}
    - {replicas: "<= 3", at: [n1, n2], within: 60s, after: 390s}
