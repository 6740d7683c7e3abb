# An agent reloads its settings, and the new adapter needs 25 s to start.
#
# Why this exists: the running adapter must poll until then, or health checks fail although nothing is wrong.
format: 1
name: reload-on-a-busy-host
about: A reload raises no alarm while the new adapter starts.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 100s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {like: kafka}
timeline:
  - {at: 30s, adapter-slow: {nodes: n2, starts: 25s}}
  - {at: 31s, reload: n2}
expect:
  measure: {unhealthy: "== 0", objections: "== 0"}
