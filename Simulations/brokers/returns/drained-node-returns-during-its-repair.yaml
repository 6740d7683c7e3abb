# A broker is gone for longer than `recover_after`. An operator drains it, and it returns while its replacement is
# copying.
#
# Why this exists: to cancel that repair would only make the drain begin the same copy again.
format: 1
name: drained-node-returns-during-its-repair
about: A repair goes on if the replica that returns has to leave anyway.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 220s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s}}
voters: [n1, n2, n4]
topics: |
  orders/0 800MB n1 n2 n3
brokers: {like: nats, keeps_dead: true, bandwidth: 10MB/s}
timeline:
  - {at: 30s, for: 80s, crash: n3}
  - {at: 70s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 45s, after: 110s}
