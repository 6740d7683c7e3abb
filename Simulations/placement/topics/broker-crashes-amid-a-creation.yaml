# A broker crashes while partitions are created, and another node follows. `recover_after` passes before the first one's agent notices.
#
# Why this exists: its replicas are rebuilt in place, which is no move back.
format: 1
name: broker-crashes-amid-a-creation
about: A creation settles although two of its nodes fail.
seeds: [8003449]
run: {until: 42s}
nodes:
  count: 4
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 3, size: 100MB}
- {name: logs, partitions: 3, replicas: 3, size: 400MB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 4402ms, for: 31591ms, broker-crash: n2}
- {at: 5547ms, for: 15882ms, crash: n3}
expect: {always: [plan-settles]}
