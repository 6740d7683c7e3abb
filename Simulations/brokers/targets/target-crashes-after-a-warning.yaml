# An adapter lacks a permission. Later its broker crashes, just before a copy to it begins.
#
# Why this exists: no-harm counted the silence of the broker from the earlier warning.
format: 1
name: target-crashes-after-a-warning
about: A copy may begin before Muster can know that its target has crashed.
seeds: [101000412]
nodes:
  count: 7
  racks: 3
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n4]
topics:
- {name: orders, partitions: 2, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 1, replicas: 5, size: 1MB, traffic: 2MB/s, skew: 10x}
brokers: {like: nats, cancels: true, disk: 100GB, quorum: [n1, n2, n3], agentless: n3}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 4891ms, for: 17809ms, broker-fault: {nodes: n7, how: other-cluster}}
- {at: 15458ms, direct: pause}
- {at: 15683ms, direct: pause}
- {at: 22622ms, direct: resume}
- {at: 27669ms, restart: n3}
- {at: 30794ms, direct: resume}
- {at: 49432ms, for: 31581ms, broker-fault: {nodes: n5, how: partly-seen}}
- {at: 61255ms, for: 26982ms, broker-crash: n5}
run: {until: 71s}
expect: {always: [no-harm]}
