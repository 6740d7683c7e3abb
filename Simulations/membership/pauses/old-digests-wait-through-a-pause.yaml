# A member is paused just after another one has sent its digests, and a third one dies meanwhile.
#
# Why this exists: the ranges that differ from those digests lack the dead member, so pulling them proves nothing.
format: 1
name: old-digests-wait-through-a-pause
about: A member catches up only by a comparison that it has begun after its pause.
seeds: [12557]
run: {warmup: 40s, until: 10m, quiet: 6m}
nodes:
  count: 7
  racks: 7
  config: {recover_after: 30s, stall_after: 60s, flap_quiet: 30s, flap_window: 60s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 500MB}
  - {name: logs, partitions: 5, replicas: 2, size: 50MB}
brokers: {foreign: true, votes: none}
timeline:
  - {from: 50s, to: 4m, every: about 10s, pick: [cut, pause, crash, loss, order], swarm: true}
  - {at: 101s, for: 39s, crash: n5}
  - {at: 97s, for: 28s, broker-crash: n2}
expect:
  eventually:
    - {partitions: replicated, within: 5m, after: quiet}
    - {views: agree, within: 60s, after: quiet}
