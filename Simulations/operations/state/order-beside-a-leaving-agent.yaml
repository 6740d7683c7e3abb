# A node is uncordoned while the first agent is paused in the middle of its shutdown.
#
# Why this exists: that agent refused the order, so the repair had no node left.
format: 1
name: order-beside-a-leaving-agent
about: The simulated operator does not send orders to an agent that is leaving.
seeds: [97000712]
nodes:
  count: 4
  racks: 4
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 400MB, traffic: 2MB/s, skew: 10x}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 40303ms, direct: {drain: n3}}
- {at: 52637ms, for: 41377ms, pause: n1}
- {at: 57258ms, for: 6131ms, agent-stop: n1}
- {at: 61377ms, crash: spare(n4)}
- {at: 79919ms, direct: {uncordon: n3}}
run: {until: 300s, quiet: 165s}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
