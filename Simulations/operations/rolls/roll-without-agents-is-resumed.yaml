# A broker of the first round crashes during the second one, and stays down beyond the timeout.
#
# Why this exists: a loop over ok-to-stop went on although an earlier broker never came back.
format: 1
name: roll-without-agents-is-resumed
about: A roll without agents stops at a new fault, and is resumed once that has ended.
seeds: {count: 3, first: 1}
run: {warmup: 35s, until: 260s}
nodes: {count: 6, racks: 3, config: {act: on-events, recover_after: 15m}}
topics: |
  orders/0 1MB n1 n2 n3
  orders/1 1MB n2 n3 n4
  orders/2 1MB n3 n4 n5
  orders/3 1MB n4 n5 n6
  orders/4 1MB n5 n6 n1
  orders/5 1MB n6 n1 n2
brokers: {like: kafka, needs: 2, spread: true, quorum: [n1, n2, n3], agentless: all}
timeline:
  - {at: 40s, roll: {nodes: all, by: rack, down: 20s, timeout: 40s}}
  - {at: 70s, for: 80s, broker-crash: n4}
  - {at: 120s, roll: {nodes: all, by: rack, resume: true}}
  - {at: 180s, roll: {nodes: all, by: rack, resume: true}}
expect:
  always: [stops-unnoticed]
  measure: {rolled: "== 7", rounds: "== 4", objections: "== 2"}
