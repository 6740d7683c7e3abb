# Twenty members are cordoned and decommissioned. Later an operator cordons another one again and again.
#
# Why this exists: gossip grew with every member that was ever replaced.
format: 1
name: ended-orders-leave-gossip
about: The ended operations of former members cost no traffic.
seeds: {count: 2, first: 1}
run: {warmup: 140s, until: 165s}
nodes: {count: 24, config: {retention: 30s}}
voters: [n1, n2, n3]
brokers: {}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 10s, direct: {cordon: n5}}
  - {at: 11s, direct: {cordon: n6}}
  - {at: 12s, direct: {cordon: n7}}
  - {at: 13s, direct: {cordon: n8}}
  - {at: 14s, direct: {cordon: n9}}
  - {at: 15s, direct: {cordon: n10}}
  - {at: 16s, direct: {cordon: n11}}
  - {at: 17s, direct: {cordon: n12}}
  - {at: 18s, direct: {cordon: n13}}
  - {at: 19s, direct: {cordon: n14}}
  - {at: 20s, direct: {cordon: n15}}
  - {at: 21s, direct: {cordon: n16}}
  - {at: 22s, direct: {cordon: n17}}
  - {at: 23s, direct: {cordon: n18}}
  - {at: 24s, direct: {cordon: n19}}
  - {at: 25s, direct: {cordon: n20}}
  - {at: 26s, direct: {cordon: n21}}
  - {at: 27s, direct: {cordon: n22}}
  - {at: 28s, direct: {cordon: n23}}
  - {at: 29s, direct: {cordon: n24}}
  - {at: 40s, leave: [n5, n6, n7, n8, n9, n10, n11, n12, n13, n14, n15, n16, n17, n18, n19, n20, n21, n22, n23, n24]}
  - {at: 120s, direct: {cordon: n4}}
  - {at: 125s, direct: {uncordon: n4}}
  - {at: 142s, direct: {cordon: n4}}
  - {at: 147s, direct: {uncordon: n4}}
  - {at: 152s, direct: {cordon: n4}}
  - {at: 157s, direct: {uncordon: n4}}
expect:
  measure:
    bytes_per_node_second: "< 1000"
