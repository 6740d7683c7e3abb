# Every poll of one broker times out, while it goes on leading and following.
#
# Why this exists: its replicas are unknown, not missing, and an operator must look at the right thing.
format: 1
name: polls-time-out-on-a-working-broker
about: Status says that a broker is slow, and not that its replicas are missing.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 260s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n3 n2 n4
brokers: {like: kafka}
timeline:
  - {at: 30s, for: 150s, adapter-slow: {nodes: n3, polls: 90s}}
expect:
  always: [blame-is-true]
  never:
    - {plan: copies, by: all}
  eventually:
    - {reports: poll-overdue, about: n3, within: 5s, after: 150s}
    - {says: it is healthy, within: 80s, after: 180s}
