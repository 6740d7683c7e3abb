# An application creates a stream every two seconds, and deletes it soon. The broker puts them on the node that is being drained.
#
# Why this exists: each plan waited 45 s for the groups to stabilize, and the drain did not say why it never ended.
format: 1
name: drain-beside-short-lived-groups
about: A drain starts although groups come and go, and reports that new ones keep arriving.
seeds: {count: 2, first: 1}
run: {warmup: 20s, until: 75s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
  - {name: job-a, partitions: 1, replicas: 3, size: 0B}
  - {name: job-b, partitions: 1, replicas: 3, size: 0B}
  - {name: job-c, partitions: 1, replicas: 3, size: 0B}
  - {name: job-d, partitions: 1, replicas: 3, size: 0B}
  - {name: job-e, partitions: 1, replicas: 3, size: 0B}
  - {name: job-f, partitions: 1, replicas: 3, size: 0B}
  - {name: job-g, partitions: 1, replicas: 3, size: 0B}
  - {name: job-h, partitions: 1, replicas: 3, size: 0B}
  - {name: job-i, partitions: 1, replicas: 3, size: 0B}
  - {name: job-j, partitions: 1, replicas: 3, size: 0B}
  - {name: job-k, partitions: 1, replicas: 3, size: 0B}
  - {name: job-l, partitions: 1, replicas: 3, size: 0B}
  - {name: job-m, partitions: 1, replicas: 3, size: 0B}
brokers: {like: nats}
timeline:
  - {at: 22s, create: job-a}
  - {at: 24s, create: job-b}
  - {at: 26s, create: job-c}
  - {at: 26s, direct: {drain: n3}}
  - {at: 27s, delete: job-a}
  - {at: 28s, create: job-d}
  - {at: 29s, delete: job-b}
  - {at: 30s, create: job-e}
  - {at: 31s, delete: job-c}
  - {at: 32s, create: job-f}
  - {at: 33s, delete: job-d}
  - {at: 34s, create: job-g}
  - {at: 35s, delete: job-e}
  - {at: 36s, create: job-h}
  - {at: 37s, delete: job-f}
  - {at: 38s, create: job-i}
  - {at: 39s, delete: job-g}
  - {at: 40s, create: job-j}
  - {at: 41s, delete: job-h}
  - {at: 42s, create: job-k}
  - {at: 43s, delete: job-i}
  - {at: 44s, create: job-l}
  - {at: 45s, delete: job-j}
  - {at: 46s, create: job-m}
  - {at: 47s, delete: job-k}
  - {at: 49s, delete: job-l}
  - {at: 51s, delete: job-m}
expect:
  eventually:
    - {plan: made, by: all, within: 12s, after: 26s}
    - {reports: replicas-arriving, about: n3, within: 12s, after: 26s}
    - {says: "the drain of n3 is done", within: 20s, after: 52s}
  measure:
    false_alarms: "== 0"
