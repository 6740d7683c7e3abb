# Three brokers have forty replicas each. One partition is six times as large as the others, which puts its broker 8 %
# above the mean. Moving two small ones would even that out.
#
# Why this exists: a balancer that begins where it stops copies again after every small change of the load.
format: 1
name: nearly-even-load
about: A broker that is less than a tenth above the mean moves nothing.
seeds: {count: 3, first: 1}
run: {until: 300s, warmup: 60s}
nodes:
  count: 3
  config: {balance: load, balance_after: 1m}
voters: [n1, n2, n3]
topics:
  - {name: archive, partitions: 1, replicas: 1, size: 600MB}
  - {name: orders, partitions: 119, replicas: 1, size: 100MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  measure:
    changes: "== 0"
    load_peak: "== 108"
