# An operator ends a maintenance right after its start, while the broker is still electing other leaders.
#
# Why this exists: the node still seemed to lead its partitions, so its failback ended at once.
format: 1
name: brief-maintenance-returns-leaders
about: A node gets its leaders back after a maintenance of a moment.
seeds: {count: 3, first: 1}
run: {warmup: 30s, until: 110s, data: in-place}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, spread: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {maintenance: n2, lasts: 600s}}
  - {at: 60200ms, direct: {uncordon: n2}}
expect:
  eventually:
    - {leads: 2, at: n2, within: 5s, after: 100s}
