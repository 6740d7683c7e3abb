# Large backlogs fill every link. Polls take longer, and leaders no longer hear the followers of idle streams.
#
# Why this exists: only a late poll shows that a backlog advances. If that is forgotten, nothing explains the idle followers' silence.
format: 1
name: idle-followers-wait-behind-slow-polls
about: No broker is blamed for idle followers that wait behind a backlog, even if its polls are late.
seeds: [307, 1, 2]
run: {until: 90s}
nodes: {count: 5, racks: 3}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  orders/2 1200MB n3 n4 n5
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {like: nats, bandwidth: 10MB/s, queueing: 8s, idle: logs, head_of_line: true}
timeline:
  - {at: 5s, append: {topic: orders, bytes: 1200MB}}
expect:
  always: [blame-is-true, progress-kept]
