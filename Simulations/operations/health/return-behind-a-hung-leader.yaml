# Brokers restart slowly during a roll, and another one hangs.
#
# Why this exists: it has been down for recover_after, so the repair is not early, although the broker is back.
format: 1
name: return-behind-a-hung-leader
about: A broker returns too late, and its hung leader cannot report that.
seeds: [95003837]
run: {until: 86s}
nodes:
  count: 6
  racks: 6
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 1
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 3, replicas: 2, size: 100MB}
brokers: {like: kafka, cancels: false, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 2624ms, direct: {drain: n3}}
- {at: 11858ms, direct: {uncordon: n3}}
- at: 33511ms
  for: 40s
  roll:
    nodes: [n2, n1, n5]
    restarts: broker
    ends: disconnected
    after: 3s
    down: 25000ms
    timeout: 30s
- {at: 68453ms, for: 32431ms, broker-fault: {nodes: n3, how: hung}}
expect: {always: [recovery-after-delay]}
