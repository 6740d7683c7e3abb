# Commands with a rate limit move one topic whose writes take most of that rate, and one whose writes exceed it.
#
# Why this exists: a copy has to fetch the new writes, too. If too many run at once, none of them catches up.
format: 1
name: command-copies-beside-writes
about: A command keeps its estimate beside writes, and refuses a rate at which a copy cannot catch up.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 1200s}
nodes: {count: 5, config: {copy_rate: 4MB/s}}
topics:
  - {name: orders, partitions: 5, replicas: 2, size: 40MB, traffic: 3MB/s}
  - {name: logs, partitions: 1, replicas: 2, size: 40MB, traffic: 5MB/s}
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s, spread: true}
timeline:
  - {at: 40s, command: {topic: orders, replicas: 3}}
  - {at: 600s, command: {topic: logs, replicas: 3}}
expect:
  always: [plan-is-kept]
  eventually:
    # The first copy takes 40 s. Until it ends, n4 gets no third replica.
    - {replicas: 2, at: n4, within: 1s, after: 75s}
  measure: {objections: "== 1"}
