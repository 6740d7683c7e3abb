# The traffic of each partition goes from nothing to twice its average and back every ten minutes, each at its own time.
# On average the brokers are balanced. Muster watches four such cycles, and may act for two more.
#
# Why this exists: each peak lasts longer than `balance_after`, so only the long average keeps it from moving replicas.
format: 1
name: load-peaks-pass
about: Peaks of a few minutes move nothing.
seeds: [2]
run: {until: 3600s, warmup: 2400s}
nodes:
  count: 3
  config: {act: never, balance: load, balance_after: 30s}
voters: [n1]
topics:
  - {name: orders, partitions: 12, replicas: 1, size: 1MB, traffic: 1MB/s, swing: 100%, day: 10m}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 10s, create: orders}
  - {at: 2400s, set-act: {nodes: all, act: always}}
expect:
  always: [no-thrashing, plan-settles]
  eventually:
    - {says: the traffic is known, within: 10s}
  measure:
    moves: "== 0"
    leader_changes: "== 0"
