# Two brokers are drained. The first moves of the plan all wait for one slow broker. Each partition counts for 250.
#
# Why this exists: a tick checks only some moves of a long plan, so later ones could wait although their brokers were idle.
format: 1
name: long-plan-passes-a-slow-broker
about: Later moves of a long plan start while the first ones wait.
seeds: {count: 5, first: 1}
run: {warmup: 30s, until: 100s}
nodes: {count: 8, config: {act: on-events, scale: 250, moves_in: 1}}
voters: [n1, n2, n3]
topics: |
  archive/0 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/1 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/2 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/3 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/4 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/5 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/6 100MB n1 n2 n3 within=n1,n2,n3,n4
  archive/7 100MB n1 n2 n3 within=n1,n2,n3,n4
  orders/0 100MB n5 n6 n7 within=n5,n6,n7,n8
  orders/1 100MB n5 n6 n7 within=n5,n6,n7,n8
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 31s, broker-slow: {nodes: n4, factor: 100x}}
  - {at: 35s, direct: {drain: [n3, n7]}}
expect:
  eventually:
    - {replicas: 0, at: n7, within: 50s, after: 35s}
