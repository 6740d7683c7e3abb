# A drain with a rate limit is killed during its first copy, and is run again.
#
# Why this exists: the second run has no goal for that copy. If it leaves the old throttle alone, two copies each get the whole
# rate.
format: 1
name: command-shares-its-rate-with-inherited-copies
about: The rate of a command includes the copies of an earlier run.
seeds: {count: 2, first: 1}
run: {warmup: 5s, until: 300s}
nodes: {count: 5, config: {copy_rate: 2MB/s}}
topics: |
  orders/0 100MB n1 n2 n3
  orders/1 100MB n3 n2 n1
brokers: {like: kafka, agentless: all, bandwidth: 100MB/s}
timeline:
  - {at: 40s, command: {drain: n2}}
  - {at: 45s, command: kill}
  - {at: 46s, command: {drain: n2}}
expect:
  always: [plan-is-kept]
  eventually:
    - {replicas: 0, at: n2, within: 130s, after: 46s}
