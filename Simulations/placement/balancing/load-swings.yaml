# The traffic of each partition swings by half over a day of one hour, each at its own time. Muster watches for one
# such day, balances, and then runs for two more.
#
# Why this exists: a balancer that follows the load of the moment moves leaders and replicas back and forth for ever.
format: 1
name: load-swings
about: A load that swings over the day moves little.
seeds: [1, 31]
run: {until: 12000s, warmup: 4800s}
nodes:
  count: 3
  config: {act: never, balance: load, balance_after: 3m}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 2, size: 500MB, traffic: 1MB/s, skew: 5x, swing: 50%, day: 1h}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 3600s, set-act: {nodes: all, act: always}}
expect:
  always: [no-thrashing, plan-settles]
  measure:
    moves: "<= 2"
    leader_changes: "<= 4"
