# A follower stalls during a rebalance, and is given up while a move of its stream waits for it.
#
# Why this exists: unless the move is planned again, NATS replaces it with the move's next target, whatever its rack.
format: 1
name: dead-replica-amid-a-move
about: A follower that lags during a move leaves the racks distinct.
seeds: [103001471]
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
- {at: 10710ms, for: 45s, broker-fault: {nodes: n2, how: replica-stalls}}
- {at: 24205ms, direct: {drain: n3}}
- {at: 26337ms, append: {topic: orders, bytes: 20MB}}
- {at: 45873ms, for: 33948ms, agent-stop: n3}
- {at: 55354ms, direct: {uncordon: n3}}
run: {until: 62s}
expect: {always: [replicas-in-distinct-racks]}
