# Agents restart and crash beside healthy brokers. Then a whole host dies, and its followers notice that later than the agents do.
#
# Why this exists: subscribers lost a leader whenever its agent was silent, and got a dead leader back after its death.
format: 1
name: routes-survive-agent-restarts
about: A subscriber keeps a leader while its agent restarts, and never gets a deposed one back.
run: {until: 230s}
nodes: {count: 4, racks: 4}
voters: [n1, n2, n3]
brokers: {like: nats, election: 8s}
topics:
  - {name: orders, partitions: 8, replicas: 3, size: 1MB}
  - {name: scratch, partitions: 4, replicas: 1, size: 1MB}
timeline:
  - {at: 90s, agent-stop: n1, for: 5s}
  - {at: 105s, agent-stop: n3, for: 5s}
  - {at: 120s, agent-crash: n4, for: 15s}
  - {at: 180s, crash: n1}
expect:
  always: [routes-follow-leaders]
