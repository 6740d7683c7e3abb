# A NATS move begins while a member is away, so its source stays. That source then dies with a consumer.
#
# Why this exists: the source could not be removed, and the empty replica raised the majority. Writes stopped until the copy ended.
format: 1
name: move-keeps-a-dead-holder
about: A copy is cancelled if the stream takes writes only without it.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 270s}
nodes: {count: 6, racks: 3, config: {recover_after: 20s, stall_after: 600s, act: on-events}}
voters: [n1, n3, n4]
topics: |
  orders/0 1500MB n1 n2 n3
brokers: {bandwidth: 10MB/s, like: nats, lone_consumers: {nodes: n2, topics: orders}}
timeline:
  - {at: 30s, direct: {drain: n2}}
  - {when: {before: add-learner}, for: 1s, broker-crash: n3}
  - {at: 30700ms, crash: n2}
  - {at: 80s, direct: {accept-loss: n2}}
expect:
  always: [never-worse]
  measure: {unwritable: "<= 10"}
  eventually:
    - {partitions: replicated, within: 180s, after: 80s}
