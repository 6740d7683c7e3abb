# One voter, which does not coordinate, has `act: never`. A broker dies, and an operator tries to drain another one.
# Later that voter is given `on-events`.
#
# Why this exists: an operator who has told one agent to keep its hands off must not depend on which agent coordinates.
format: 1
name: only-watching
about: With never on one voter nothing changes, and status says why.
seeds: {count: 5, first: 1}
run: {until: 240s}
nodes:
  count: 5
  config: {act: on-events, recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 10s, set-act: {nodes: n2, act: never}}
  - {at: 20s, crash: n3}
  - {at: 30s, direct: {drain: n1}}
  - {at: 120s, set-act: {nodes: n2, act: on-events}}
expect:
  eventually:
    - {reports: act-never, within: 10s, after: 90s}
    - {says: it proposes, within: 10s, after: 90s}
    - {replicas: "== 0", at: [n4, n5], within: 5s, after: 114s}
    - {partitions: replicated, within: 100s, after: 120s}
  measure:
    objections: "== 1"
