# A node returns at the moment at which its replica is to be dropped, so the agent adds the new member first.
#
# Why this exists: the repair was cancelled as needless, and the queue kept four members.
format: 1
name: member-returns-at-its-replacement
about: A cancelled repair leaves no extra replica.
seeds: [9000525]
run: {until: 300s, quiet: 165s}
nodes:
  count: 6
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: on-events
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 2, replicas: 3, size: 400MB}
brokers: {like: rabbitmq, cancels: true, disk: 100GB, quorum: [n1, n2, n3]}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 39070ms, for: 12s, split: majority}
- {at: 85831ms, for: 28880ms, cut: n3 <-> *}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
