# A move is left half done, and the member that is too many leads the group. A split then replaces the coordinator.
#
# Why this exists: the next coordinator called the removal done, because that member still led. The group kept four members.
format: 1
name: half-move-is-inherited
about: A new coordinator removes the extra member of a half move, also if that leads.
seeds: {count: 5, first: 1}
run: {until: 300s, quiet: 165s}
nodes:
  count: 6
  config:
    recover_after: 30s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: on-events
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 100MB}
- {name: logs, partitions: 1, replicas: 3, size: 400MB}
brokers: {like: rabbitmq, cancels: false, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 41s, approve: {after: 1s}}
- {at: 52s, for: 34s, agent-stop: n6}
- {at: 52934ms, for: 12778ms, agent-crash: n5}
- {at: 81s, for: 35s, split: majority}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
