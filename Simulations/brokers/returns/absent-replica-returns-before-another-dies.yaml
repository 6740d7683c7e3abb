# A RabbitMQ node is down for longer than the recovery delay, and returns during the slow copy that replaces it. Then another node dies.
#
# Why this exists: a new member does not vote, so a repair gains nothing by removing the absent one first, and its return is worthless.
format: 1
name: absent-replica-returns-before-another-dies
about: A replica that returns during its repair counts again.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 140s}
nodes: {count: 4, config: {act: on-events, recover_after: 10s}}
voters: [n1, n3, n4]
topics: |
  orders/0 200MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 1MB/s}
timeline:
  - {at: 30s, for: 30s, broker-crash: n3}
  - {at: 70s, for: 60s, crash: n2}
expect:
  always: [never-worse]
