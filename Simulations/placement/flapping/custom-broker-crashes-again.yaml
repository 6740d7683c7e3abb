# A broker that was written for Muster crashes four times unseen, and is back each time before its last report expires.
#
# Why this exists: unless these crashes count, each rebalance would return its leaders.
format: 1
name: custom-broker-crashes-again
about: A broker that keeps losing its leaders beside a running agent is flapping.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 230s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {bandwidth: 10MB/s, tell_stops: false}
timeline:
  - {at: 30s, for: 20s, broker-crash: n2}
  - {at: 80s, for: 20s, broker-crash: n2}
  - {at: 130s, for: 20s, broker-crash: n2}
  - {at: 180s, for: 20s, broker-crash: n2}
expect:
  always: [never-worse, no-harm]
  eventually:
    - {reports: flapping, about: n2, within: 10s, after: 85s}
