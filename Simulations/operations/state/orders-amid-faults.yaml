# For four minutes brokers crash, pause and are cut off. At the same time an operator drains, replaces, pauses, cancels and
# rolls back at random, and takes each order back.
#
# Why this exists: it finds failures that were not thought of. Each order is tested alone and with one fault. But in
# production an operator drains a node while another one is dead, and cancels that, and the coordinator restarts meanwhile.
# Whatever the orders are, no acknowledged record may be lost, no group may lose its majority by a move, replicas stay in
# distinct racks where possible, and every delay has a reason. Afterwards everything is replicated.
format: 1
name: orders-amid-faults
about: Random orders during random faults lose no data, and afterwards everything is replicated again.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 500s, quiet: 200s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 15s, stabilize: 2s, renew: 1s, stall_after: 30s, report_patience: 10s, flap_departures: 0}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 18, replicas: 3, size: 40MB}
  - {name: audit, partitions: 6, replicas: 2, size: 20MB}
brokers: {bandwidth: 20MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {from: 60s, to: 290s, every: about 15s, pick: [cut, pause, crash, loss], swarm: true}
  - {from: 60s, to: 290s, every: about 12s, pick: [order]}
expect:
  always:
    - acknowledged-data-kept
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - replicas-in-distinct-racks
    - everything-explained
    - one-coordinator-per-epoch
    - epoch-never-decreases
    - recovery-after-delay
    - moves-near-optimum
    - plan-settles
  eventually:
    - {partitions: replicated, within: 150s, after: quiet}
    - {partitions: known, at: all, within: 150s, after: quiet}
