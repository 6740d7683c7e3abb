# A node crashes during a network split and a change of voters.
#
# Why this exists: it has been dead for recover_after, so the repair is not early, although the node is back.
format: 1
name: return-during-a-tick
about: A node returns while its repair is being planned.
seeds: [95003449]
run: {until: 70s}
nodes:
  count: 9
  config:
    recover_after: 30s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: on-events
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 3, replicas: 5, size: 10MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 4, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 18329ms, change-voters: [n4, n6, n1]}
- {at: 18502ms, for: 22626ms, crash: n5}
- {at: 21952ms, for: 17s, split: majority}
- {at: 25532ms, direct: {drain: n5}}
- {at: 36679ms, for: 24224ms, crash: n7}
- {at: 54167ms, direct: {uncordon: n5}}
expect: {always: [recovery-after-delay]}
