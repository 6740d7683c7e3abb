# A voter is down while the voters change. Another one crashes amid the change. Both return with earlier lists, cut off from
# the others. Only small datagrams reach the first, so it does not hear of the later list.
#
# Why this exists: together they are a majority of the former voters.
format: 1
name: old-voter-returns
about: Former voters with earlier lists elect nobody.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 120s}
nodes: {count: 7, config: {recover_after: 10m, stabilize: 2s, renew: 1s}}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 7, replicas: 3, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 25s, crash: n2}
  - {at: 40s, change-voters: [n4, n5, n6]}
  - {at: 40600ms, crash: n3}
  - {at: 50s, for: 30s, mtu: {way: "n3 -> n2", value: 200B}}
  - {at: 50s, for: 30s, split: [[n2, n3]]}
  - {at: 51s, restart: [n2, n3]}
expect:
  always: [one-coordinator-per-epoch]
  eventually:
    - {coordinator: agree, within: 25s, after: 90s}
    - {says: the voters are n4 n5 n6, within: 25s, after: 90s}
