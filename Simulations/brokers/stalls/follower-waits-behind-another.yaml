# A broker catches up on two streams from one leader. The large one takes the whole connection, and the other waits.
#
# Why this exists: the second replica stands still for several times `stall_after`, although nothing is wrong with it.
format: 1
name: follower-waits-behind-another
about: A follower is kept while another one advances on the same connection.
seeds: {count: 3, first: 1}
run: {warmup: 8s, until: 160s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 1GB n1 n2 n3 behind=n3
  orders/1 10MB n1 n2 n3 behind=n3
brokers: {like: nats, bandwidth: 10MB/s, head_of_line: true}
timeline:
  - {at: 9s, append: {topic: orders, bytes: 1kB}}
expect:
  always: [progress-kept, blame-is-true]
  never:
    - {plan: copies, by: all}
  eventually:
    - {partitions: replicated, within: 40s, after: 100s}
