# A broker is drained over slow links. One leader sends all copies, and each takes four seconds.
#
# Why this exists: a write waits for a fetch of every copy under way. The end of a slow copy once let three others start.
format: 1
name: slow-copies-take-turns
about: Only a copy that ends quickly shows that the link has room for more.
seeds: {count: 5, first: 1}
run: {warmup: 90s, until: 200s}
nodes:
  count: 3
  config: {moves_in: 40, moves_out: 40}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 2, size: 16MB, constraints: {pin: n1, exclude_leader: [n2, n3]}}
brokers: {bandwidth: 4MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 100s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: "== 0", at: n3, within: 90s, after: 100s}
  measure:
    learners_peak: "<= 2"
