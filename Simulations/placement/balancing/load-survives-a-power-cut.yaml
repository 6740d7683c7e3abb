# All agents crash at once, and start again. Their brokers run on.
#
# Why this exists: the averages take hours to settle, and no other member can give them back.
format: 1
name: load-survives-a-power-cut
about: Agents know the traffic at once after all of them have restarted.
seeds: {count: 3, first: 1}
run: {until: 240s}
nodes:
  count: 3
  config: {balance: load}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 10MB, traffic: 1MB/s}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 180s, for: 5s, agent-crash: [n1, n2, n3]}
expect:
  eventually:
    - {says: the traffic is known, within: 150s, after: 0s}
    - {says: the traffic is known, within: 20s, after: 190s}
