# A node is drained, so that the others lead more groups. Then one of them crashes for a moment.
#
# Why this exists: it got only as many leaders back as it had before the drain.
format: 1
name: leaders-return-beside-a-drain
about: A node gets all its leaders back while another one stays drained.
seeds: {count: 3, first: 1}
voters: [n1, n2, n3]
run: {until: 260s}
nodes: {count: 4, config: {act: on-events}}
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 10MB}
brokers: {like: rabbitmq}
timeline:
  - {at: 20s, approve: {}}
  - {at: 80s, direct: {drain: n4}}
  - {at: 180s, for: 10s, crash: n3}
expect:
  eventually:
    - {leads: "== 4", at: n3, within: 5s, after: 170s}
    - {leads: "== 4", at: n3, within: 10s, after: 245s}
