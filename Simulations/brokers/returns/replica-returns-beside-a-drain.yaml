# A Kafka partition has a drained and a lost replica. The lost one returns during its repair.
#
# Why this exists: if one list replaces both, the repair cannot be cancelled alone, and removes the replica that is back.
format: 1
name: replica-returns-beside-a-drain
about: A repair is cancelled although the same partition is also being drained.
seeds: [9301619]
run: {warmup: 20s, until: 2220s, quiet: 1680s, ends: settled}
nodes: {count: 6, racks: 3, config: {recover_after: 20s, stall_after: 40s, act: always, scale: 1}}
voters: [n1, n3, n4]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n1
  logs/5 1MB n6 n1 n2
brokers: {bandwidth: 10MB/s, like: kafka, needs: 1}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, direct: {drain: n1}}
- {at: 40s, when: {copied: 63%}, for: 180s, broker-fault: {nodes: n3, how: cut-off}}
expect: {always: [returned-replica-kept]}
