# The coordinator's broker is cut off, and its repair needs another rack than a rebalance's running copy.
#
# Why this exists: NATS cannot give a running copy to another member, so a drain that began later is no reason to keep it.
format: 1
name: nats-copy-gives-way-to-a-repair
about: A rebalance's copy may be cancelled for a repair, although another member of its stream is being drained.
seeds: [6100383]
run: {warmup: 20s, until: 84s, ends: settled}
nodes: {count: 6, racks: 3, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1200MB n1 n2 n3
  orders/1 1200MB n2 n3 n4
brokers: {bandwidth: 10MB/s, like: nats}
timeline:
- {at: 30s, direct: {drain: n1}}
- {at: 40s, when: {copied: 44%}, for: 25s, broker-fault: {nodes: leader, how: cut-off}}
expect: {always: [progress-kept]}
