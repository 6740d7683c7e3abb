# A broker is drained. Its partition gets 40 MB/s of writes, which is more than a copy's first rate.
#
# Why this exists: a throttle stays if all agents are killed, and one below the writes keeps replicas out of the ISR.
format: 1
name: throttle-covers-the-writes
about: A throttle leaves twice the known writes from its start.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 160s, data: in-place}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics:
  - {name: orders, partitions: 1, replicas: 3, size: 400MB, traffic: 40MB/s}
brokers: {like: kafka, spread: true}
timeline:
  - {at: 130s, direct: {drain: n3}}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 20s, after: 130s}
