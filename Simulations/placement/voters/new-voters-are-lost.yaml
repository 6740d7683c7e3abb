# The voters are changed while a member is down. Two of the new voters are lost for good, and that member returns. The
# operator forces it to be the voter. Later the lost ones return after all.
#
# Why this exists: a saved list overrides the files, so an edit is no way back from a lost majority any more.
format: 1
name: new-voters-are-lost
about: Forced voters take over from a majority that is lost.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 160s}
nodes: {count: 7, config: {recover_after: 10m, stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 7, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, crash: n7}
  - {at: 35s, change-voters: [n4, n5, n6]}
  - {at: 50s, crash: [n4, n5]}
  - {at: 60s, restart: n7}
  - {at: 70s, change-voters: [n7]}
  - {at: 80s, change-voters: {to: [n7], force: true}}
  - {at: 110s, restart: [n4, n5]}
expect:
  eventually:
    - {coordinator: agree, within: 15s, after: 85s}
    - {says: the voters are n7, within: 15s, after: 85s}
    - {coordinator: agree, within: 20s, after: 130s}
    - {says: the voters are n7, within: 20s, after: 130s}
  measure:
    objections: "== 1"
