# A broker freezes for 20 s in every 30, eight times. Its agent runs throughout.
#
# Why this exists: if the broker gets its queue back after each thaw, every freeze costs an election. Without Muster only the first
# one does.
format: 1
name: freezing-broker-earns-its-leaders
about: A broker that freezes again gets no leaders back, and status names it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 290s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 60s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 90s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 120s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 150s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 180s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 210s, for: 20s, broker-fault: {nodes: n1, how: hung}}
  - {at: 240s, for: 20s, broker-fault: {nodes: n1, how: hung}}
expect:
  always: [never-worse, no-harm]
  eventually:
    - {leads: 1, at: n1, within: 8s, after: 51s}
    - {reports: flapping, about: n1, within: 5s, after: 82s}
    - {leads: 0, at: n1, within: 1s, after: 285s}
