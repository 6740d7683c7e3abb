# A node joins while Muster only watches. Later the operator lets Muster act on events.
#
# Why this exists: the node looked new when the setting changed, and was filled without an approval.
format: 1
name: watching-is-no-event
about: A node that joined under never stays empty under on-events.
seeds: {count: 3, first: 1}
voters: [n1, n2, n3]
run: {warmup: 30s, until: 200s}
nodes: {count: 3, config: {act: on-events}}
topics: [{name: orders, partitions: 12, replicas: 3, size: 1MB}]
timeline:
  - {at: 31s, set-act: {nodes: all, act: never}}
  - {at: 40s, join: 1}
  - {at: 60s, for: 10s, agent-crash: coordinator}
  - {at: 120s, set-act: {nodes: [n1, n2, n3], act: on-events}}
expect:
  measure: {moves: "== 0"}
