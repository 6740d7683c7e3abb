# A follower has a large backlog, which consumers work off faster than it can copy.
#
# Why this exists: neither its size nor the stream's shows that it advances. Only its own position does.
format: 1
name: follower-catches-up-with-a-shrinking-stream
about: A follower that catches up is kept while its stream shrinks.
seeds: {count: 3, first: 1}
run: {warmup: 8s, until: 260s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 3GB n1 n2 n3 behind=n3
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 9s, for: 150s, consume: {topic: orders, rate: 15MB/s}}
expect:
  always: [progress-kept, blame-is-true]
  never:
    - {plan: copies, by: all}
  eventually:
    - {partitions: replicated, within: 100s, after: 150s}
