# A replica stops on a broker that also holds the only replica of an in-memory stream. No other node can take it.
#
# Why this exists: `status` advised restarting that broker, which would have erased the other stream.
format: 1
name: restart-would-lose-a-memory
about: Advice to restart a broker first says how to keep the messages in its memory.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 90s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  cache/0 1MB n3
  orders/0 1MB n1 n2 n3
brokers: {like: nats, in_memory: cache}
timeline:
  - {at: 25s, for: 40s, broker-fault: {nodes: n3, how: replica-stops}}
expect:
  eventually:
    - {says: "a restart of n3 can lose messages that are only in memory, as in cache/0, so first move them", within: 30s, after: 25s}
