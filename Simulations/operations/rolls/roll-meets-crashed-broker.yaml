# A broker is already down when a roll reaches it. The command does nothing, and the broker returns by itself.
#
# Why this exists: no poll can show that the broker returned just before the command.
format: 1
name: roll-meets-crashed-broker
about: A broker that starts between its last poll and the command has restarted.
seeds: [95000583]
run: {until: 76s}
nodes:
  count: 5
  racks: 2
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: on-events
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 2, replicas: 2, size: 100MB}
- {name: logs, partitions: 2, replicas: 2, size: 400MB}
brokers: {like: kafka, cancels: true, disk: 100GB, needs: 2}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 25466ms, for: 35617ms, broker-crash: n4}
- at: 49678ms
  for: 40s
  roll:
    nodes: [n4]
    restarts: nothing
    ends: at-once
    after: 3s
    down: 5000ms
    timeout: 30s
expect: {always: [stops-unnoticed]}
