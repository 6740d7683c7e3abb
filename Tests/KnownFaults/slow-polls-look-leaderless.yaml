# While polls are slow, partitions can be reported as leaderless. The cause is not known.
format: 1
name: slow-polls-look-leaderless
seeds: [9301920]
nodes:
  count: 3
  racks: 2
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 1, size: 1MB, traffic: 2MB/s, skew: 10x}
brokers: {like: nats, cancels: true, disk: 100GB, quorum: [n1, n2, n3]}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- at: 18478ms
  for: 44s
  adapter-slow: {nodes: n1, polls: 15000ms, changes: 15000ms, starts: 9000ms}
run: {until: 45s}
expect: {always: [blame-is-true]}
