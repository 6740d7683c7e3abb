# A broker restarts, and its catch-up takes so much of the link that the follower of another partition falls behind.
#
# Why this exists: that follower still advances, and to rebuild it would only add traffic.
format: 1
name: catch-up-starves-followers
about: No follower is rebuilt while another one catches up with the same leader.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 400s}
nodes:
  count: 4
  config: {act: on-events, recover_after: 60s, stall_after: 2m}
voters: [n1, n3, n4]
topics:
  - {name: orders, partitions: 1, replicas: 2, size: 60GB}
  - {name: logs, partitions: 1, replicas: 2, size: 1MB}
brokers: {like: kafka, bandwidth: 200MB/s, spare: 40MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 10s, for: 30s, crash: n2}
  - {at: 20s, create: logs}
expect:
  never:
    - {plan: copies, by: all}
  eventually:
    - {partitions: replicated, within: 5s, after: 390s}
