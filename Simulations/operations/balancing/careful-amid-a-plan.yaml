# Muster balances by itself. After the first copies have begun, one voter reloads its file with `act: on-events`.
#
# Why this exists: an operator changes the setting because something moves that should not.
format: 1
name: careful-amid-a-plan
about: A more careful setting stops the moves that have not begun.
seeds: {count: 5, first: 1}
run: {warmup: 110s, until: 240s}
nodes:
  count: 4
  config: {act: never}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 400MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, set-act: {nodes: all, act: always}}
  - {at: 120s, when: {copied: 10%}, set-act: {nodes: n3, act: on-events}}
expect:
  eventually:
    - {says: it proposes, within: 10s, after: 230s}
  measure:
    moves: "<= 2"
