# A Kafka broker crashes twice, each time just long enough to lose its leadership.
#
# Why this exists: the other brokers still list it as reached, so it looked like a failure of its adapter.
format: 1
name: short-kafka-crashes-count
about: A short crash that costs a leadership is a failure.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 110s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  orders/2 10MB n3 n4 n5
  orders/3 10MB n4 n5 n1
  orders/4 10MB n5 n1 n2
brokers: {like: kafka}
timeline:
  - {at: 30s, for: 10s, broker-crash: n4}
  - {at: 70s, for: 10s, broker-crash: n4}
expect:
  eventually:
    - {reports: flapping, about: n4, within: 20s, after: 80s}
