# An operator drains the only server of a stream. The server that receives it crashes, and its agent lives on.
#
# Why this exists: the stream needs both servers during its move, and a cancel gives it back to the one that has the data.
format: 1
name: target-of-an-unreplicated-stream-crashes
about: A move that has stopped a stream is cancelled at once.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 170s}
nodes: {count: 5, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 2GB n1
brokers: {like: nats, bandwidth: 30MB/s}
timeline:
  - {at: 25s, direct: {cordon: n2}}
  - {at: 25s, direct: {cordon: n3}}
  - {at: 30s, direct: {drain: n1}}
  - {at: 40s, when: {copied: 30%}, broker-crash: target}
expect:
  always: [never-worse]
  eventually:
    - {replicas: 0, at: n1, within: 125s, after: 40s}
  measure: {write_outage: "< 15s"}
