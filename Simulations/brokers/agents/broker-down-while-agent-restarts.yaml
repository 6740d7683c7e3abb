# An agent restarts, and its broker is down meanwhile. The agent reports that only after thirty seconds.
#
# Why this exists: until then replicas were missing, nothing was done, and no reason was given.
format: 1
name: broker-down-while-agent-restarts
about: A broker that has not reported since its agent restarted is named.
seeds: {count: 10, first: 1}
run: {until: 117s}
nodes:
  count: 4
  racks: 4
  config: {recover_after: 10s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 2, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 76042ms, for: 6439ms, agent-crash: n2}
  - {at: 77875ms, for: 30748ms, broker-crash: n2}
expect:
  always: [everything-explained]
