# The polls of a broker with unreplicated streams time out.
#
# Why this exists: no other broker has these streams, so nothing says that they have lost their leader.
format: 1
name: only-replica-polls-slowly
about: A slow broker with the only replica is unknown, not leaderless.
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
