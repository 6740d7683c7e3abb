# A server in maintenance restarts, and so does its agent. The server that has got its consumer restarts next, and stays in
# maintenance for longer.
#
# Why this exists: the first server must remember its consumer, and the second must not take back what it had only borrowed.
format: 1
name: borrowed-consumers-return
about: Each consumer returns to the server that led it first.
seeds: {count: 5, first: 1}
run: {warmup: 35s, until: 190s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 1MB}
brokers: {like: nats, consumers: [n1, n2, n3]}
timeline:
  - {at: 38s, direct: {maintenance: n1, lasts: 90s}}
  - {at: 40s, roll: {nodes: [n1, n2], down: 5s}}
  - {at: 45s, direct: {maintenance: n2, lasts: 110s}}
  - {at: 100s, for: 2s, agent-crash: n1}
expect:
  measure:
    rolled: "== 2"
    displaced: "== 0"
