# Two brokers hold all replicas, and are drained together. Each copy takes less time than passes between two looks.
#
# Why this exists: for a moment no agent reported such a partition. Its move counted as failed, and the next plan was made
# without it. With `balance: load` that plan moved replicas back and forth.
format: 1
name: all-members-change-quickly
about: A move goes on while its new members have not looked yet.
seeds: {count: 5, first: 1}
run: {warmup: 50s, until: 200s}
nodes:
  count: 8
  config: {act: on-events}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 40, replicas: 2, size: 5MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 55s, direct: pause}
  - {at: 56s, direct: {drain: n1}}
  - {at: 57s, direct: {drain: n2}}
  - {at: 70s, direct: resume}
expect:
  never:
    - {plan: made, by: all, from: 72s, to: 200s}
  eventually:
    - {replicas: "== 0", at: [n1, n2], within: 120s, after: 70s}
