# A NATS server joins a cluster with unreplicated streams, and crashes while it could be filled. Its agent lives on.
#
# Why this exists: a moving stream needs its new server for every write, although that server has never held it.
format: 1
name: new-server-crashes-beside-unreplicated-streams
about: The crash of a new NATS server stops no unreplicated stream.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 170s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 2GB n1
  orders/1 2GB n1
  orders/2 2GB n2
  orders/3 2GB n2
  orders/4 2GB n3
  orders/5 2GB n3
brokers: {like: nats, bandwidth: 30MB/s}
timeline:
  - {at: 30s, join: 1}
  - {at: 50s, broker-crash: n4}
expect:
  always: [never-worse]
