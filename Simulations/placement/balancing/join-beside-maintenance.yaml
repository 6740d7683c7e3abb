# A broker joins while another one is in maintenance.
#
# Why this exists: plans by load fill no node during maintenance. The joiner counted as served, and stayed a third short.
format: 1
name: join-beside-maintenance
about: A broker that joins during maintenance gets its share afterwards, without an approval.
seeds: {count: 3, first: 1}
voters: [n1, n2, n3]
run: {until: 500s}
nodes: {count: 9, config: {act: on-events, balance: load}}
topics:
  - {name: orders, partitions: 100, replicas: 3, size: 20MB}
timeline:
  - {at: 100s, direct: {maintenance: n4, lasts: 200s}}
  - {at: 110s, join: 1}
expect:
  eventually:
    - {replicas: ">= 27", at: n10, within: 150s, after: 300s}
