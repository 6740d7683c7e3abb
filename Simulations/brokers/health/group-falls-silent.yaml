# The brokers of a group die, two with their hosts. The third agent restarts without its broker.
#
# Why this exists: only old reports name the group then, and a member of it is present. That looked like a deletion, and the
# outage vanished from the counts.
format: 1
name: group-falls-silent
about: A group whose brokers all fall silent is not taken for deleted.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 5
  config: {act: never}
voters: [n3, n4, n5]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 50s, crash: [n1, n2]}
  - {at: 50s, broker-crash: n3}
expect:
  eventually:
    - {reports: under-replicated, about: 1, at: [n4, n5], within: 10s, after: 100s}
