# An agent stops and starts every four seconds while an operator drains another node.
#
# Why this exists: plans wait until the members have not changed for a while, which would be never.
format: 1
name: agent-restarts-without-end
about: A drain runs although the members keep changing.
run: {warmup: 40s, until: 215s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 10m, stabilize: 5s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 2s, agent-stop: n6}
  - {at: 64s, for: 2s, agent-stop: n6}
  - {at: 68s, for: 2s, agent-stop: n6}
  - {at: 72s, for: 2s, agent-stop: n6}
  - {at: 76s, for: 2s, agent-stop: n6}
  - {at: 80s, for: 2s, agent-stop: n6}
  - {at: 84s, for: 2s, agent-stop: n6}
  - {at: 88s, for: 2s, agent-stop: n6}
  - {at: 92s, for: 2s, agent-stop: n6}
  - {at: 96s, for: 2s, agent-stop: n6}
  - {at: 100s, for: 2s, agent-stop: n6}
  - {at: 104s, for: 2s, agent-stop: n6}
  - {at: 108s, for: 2s, agent-stop: n6}
  - {at: 112s, for: 2s, agent-stop: n6}
  - {at: 116s, for: 2s, agent-stop: n6}
  - {at: 120s, for: 2s, agent-stop: n6}
  - {at: 124s, for: 2s, agent-stop: n6}
  - {at: 128s, for: 2s, agent-stop: n6}
  - {at: 132s, for: 2s, agent-stop: n6}
  - {at: 136s, for: 2s, agent-stop: n6}
  - {at: 140s, for: 2s, agent-stop: n6}
  - {at: 144s, for: 2s, agent-stop: n6}
  - {at: 148s, for: 2s, agent-stop: n6}
  - {at: 152s, for: 2s, agent-stop: n6}
  - {at: 156s, for: 2s, agent-stop: n6}
  - {at: 160s, for: 2s, agent-stop: n6}
  - {at: 164s, for: 2s, agent-stop: n6}
  - {at: 168s, for: 2s, agent-stop: n6}
  - {at: 172s, for: 2s, agent-stop: n6}
  - {at: 176s, for: 2s, agent-stop: n6}
  - {at: 180s, for: 2s, agent-stop: n6}
  - {at: 184s, for: 2s, agent-stop: n6}
  - {at: 188s, for: 2s, agent-stop: n6}
  - {at: 192s, for: 2s, agent-stop: n6}
  - {at: 196s, for: 2s, agent-stop: n6}
  - {at: 200s, for: 2s, agent-stop: n6}
  - {at: 204s, for: 2s, agent-stop: n6}
  - {at: 208s, for: 2s, agent-stop: n6}
  - {at: 100s, direct: {drain: n4}}
expect:
  always: [quorum-kept, everything-explained]
  eventually:
    - {replicas: 0, at: n4, within: 110s, after: 100s}
