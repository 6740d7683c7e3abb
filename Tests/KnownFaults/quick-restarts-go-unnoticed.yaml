# A custom broker that leads nothing crashes three times, and is back each time before its report expires.
format: 1
name: quick-restarts-go-unnoticed
seeds: [1]
run: {warmup: 20s, until: 260s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 10MB, constraints: {exclude_leader: [n3]}}
timeline:
  - {at: 40s, for: 25s, broker-crash: n3}
  - {at: 100s, for: 25s, broker-crash: n3}
  - {at: 160s, for: 25s, broker-crash: n3}
expect:
  eventually:
    - {reports: flapping, about: n3, within: 200s, after: 40s}
