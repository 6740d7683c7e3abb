# The command of a roll is killed while its first node hands over. A minute later another roll begins.
#
# Why this exists: a turn that nobody ends would keep that node without leaders, and refuse every later roll.
format: 1
name: roll-is-killed
about: The turn of a roll ends without its command.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 4, config: {act: on-events}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: rabbitmq}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 200ms, roll: {nodes: n1}}
  - {at: 100s, roll: {nodes: n2}}
expect:
  eventually:
    - {leads: 4, at: n1, within: 5s, after: 90s}
  measure:
    rolled: "== 1"
    displaced: "== 0"
