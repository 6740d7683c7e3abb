# A follower stalls during a rebalance, and the next move of its stream waits for it.
#
# Why this exists: unless the follower is rebuilt first, the move waits for ever.
format: 1
name: move-waits-for-a-stalled-follower
about: A stalled follower is rebuilt although a move of its stream is pending.
seeds: {count: 2, first: 1}
nodes:
  count: 9
  racks: 3
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 10MB}
- {name: logs, partitions: 2, replicas: 3, size: 10MB}
brokers: {like: nats, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 10710ms, broker-fault: {nodes: n2, how: replica-stalls}}
- {at: 24205ms, direct: {drain: n3}}
- {at: 26337ms, append: {topic: orders, bytes: 20MB}}
- {at: 45873ms, for: 33948ms, agent-stop: n3}
- {at: 55354ms, direct: {uncordon: n3}}
run: {until: 600s}
expect: {eventually: [{partitions: replicated, within: 400s, after: 190s}]}
