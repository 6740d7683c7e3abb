# All partitions begin on two of four brokers, and one topic is left out of balancing. Later one of the two brokers
# dies.
#
# Why this exists: some topics are on their brokers on purpose, and still have to survive a failure.
format: 1
name: topics-left-alone
about: A topic that is left out of balancing stays, and is still repaired.
seeds: {count: 5, first: 1}
run: {warmup: 5s, until: 180s}
nodes:
  count: 4
  config: {balance_except: "aud*", recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: audit, partitions: 8, replicas: 2, size: 10MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n2}
expect:
  eventually:
    - {replicas: "== 0", at: [n3, n4], within: 5s, after: 54s}
    - {partitions: replicated, within: 90s, after: 90s}
  measure:
    moves: "== 8"
