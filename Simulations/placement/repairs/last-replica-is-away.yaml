# Both brokers of a partition die. The recovery delay of the first one ends while the second one may still return.
#
# Why this exists: the plan listed a copy that had no source.
format: 1
name: last-replica-is-away
about: No copy is planned from a broker that is down.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 75s}
nodes: {count: 5, config: {act: on-events, recover_after: 30s, mass_failure_percent: 100}}
voters: [n1]
topics: |
  orders/0 1MB n4 n5
brokers: {like: kafka}
timeline:
  - {at: 21s, crash: n5}
  - {at: 40s, crash: n4}
expect:
  never:
    - {plan: copies, by: all}
