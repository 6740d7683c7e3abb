# A broker joins. Each partition gets more writes than the rate limit lets a copy fetch.
#
# Why this exists: the copies began, never caught up, and their receiver was blamed.
format: 1
name: rebalance-starts-no-starved-copy
about: Muster starts no rebalancing copy that cannot outrun the writes, and says why.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 200s, data: in-place}
nodes: {count: 2, config: {act: on-events, copy_rate: 4MB/s}}
voters: [n1]
topics:
  - {name: orders, partitions: 3, replicas: 2, size: 40MB, traffic: 5MB/s}
brokers: {like: kafka, bandwidth: 100MB/s}
timeline:
  - {at: 130s, join: 1}
expect:
  eventually:
    - {says: its writes would outrun the copy, at: n1, within: 30s, after: 130s}
    - {replicas: 0, at: n3, within: 1s, after: 190s}
