# A partition has a drained and a lost replica. The lost one returns while its replacement is copied in the same rack.
#
# Why this exists: the running copy could replace the drained member, but would then share the rack of the one that is back.
format: 1
name: replica-returns-to-its-rack
about: A copy does not replace another member if that crowds a rack.
seeds: [9300889]
run: {warmup: 20s, until: 2220s, quiet: 1680s, ends: settled}
nodes:
  count: 7
  racks: 3
  config: {recover_after: 20s, stall_after: 40s, act: on-events, scale: 1}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n6
  logs/4 1MB n5 n6 n7
  logs/5 1MB n6 n7 n1
  logs/6 1MB n7 n1 n2
brokers: {bandwidth: 10MB/s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 30s, direct: {drain: n2}}
- {at: 40s, when: {copied: 62%}, for: 100s, pause: n3}
expect: {always: [replicas-in-distinct-racks]}
