# A broker crashes twice. An operator fixes the cause, and uncordons it.
#
# Why this exists: the wait can grow to hours, and only the operator knows that the cause is gone.
format: 1
name: uncordon-ends-probation
about: An uncordon gives a flapping node its leaders back.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 150s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 15s, broker-crash: n2}
  - {at: 70s, for: 15s, broker-crash: n2}
  - {at: 120s, direct: {uncordon: n2}}
expect:
  eventually:
    - {says: "'muster uncordon n2' ends the wait", within: 5s, after: 100s}
    - {leads: 0, at: n2, within: 1s, after: 118s}
    - {leads: 1, at: n2, within: 10s, after: 120s}
  measure: {objections: "== 0"}
