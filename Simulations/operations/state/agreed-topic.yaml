# An operator declares a topic that is in no configuration file, through a node that is no voter. Then all voters restart.
#
# Why this exists: a list of topics in a file on every host is never the same everywhere. A declaration that the members
# agree on instead has to reach the coordinator from any node. And it must survive restarts of the voters.
format: 1
name: agreed-topic
about: A topic that an operator declares while the cluster runs is created and maintained, also after all voters have restarted.
seeds: {count: 20, first: 1}
run: {warmup: 30s, until: 160s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 60ms}}, loss: 1%}
timeline:
  - {at: 40s, declare: {topic: orders, through: n5}}
  - {at: 80s, for: 5s, agent-crash: "n[1-3]"}
  - {at: 100s, crash: n6}
expect:
  always: [quorum-kept, plan-settles, everything-explained]
  eventually:
    - {partitions: replicated, within: 30s, after: 40s}
    - {replicas: 0, at: n6, within: 50s, after: 105s}
  measure:
    unlawful_steps: "== 0"
