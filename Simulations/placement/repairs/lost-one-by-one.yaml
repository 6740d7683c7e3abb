# Four of twelve brokers die for good within seven minutes, each long after the former one was replaced. One topic has a
# single replica per partition, so its partitions on these brokers are lost for good.
#
# Why this exists: the limit for mass failures has to count what fails at the same time. If it counts what is missing, the
# owners of lost partitions count for ever. Then a single topic without copies stops the recovery of all others, and
# operators notice it only when the next disk fails.
format: 1
name: lost-one-by-one
about: Brokers that die one after the other are replaced one after the other, whatever was lost with the first ones.
seeds: {count: 3, first: 1}
run: {warmup: 40s, until: 560s}
nodes:
  count: 12
  racks: 6
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 24, replicas: 3, size: 10MB}
  - {name: scratch, partitions: 24, replicas: 1, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n4}
  - {at: 180s, crash: n5}
  - {at: 300s, crash: n6}
  - {at: 420s, crash: n7}
expect:
  always: [quorum-kept, recovery-after-delay, everything-explained]
  eventually:
    - {plan: made, by: "n[1-3]", within: 100s, after: 60s}
    - {plan: made, by: "n[1-3]", within: 100s, after: 180s}
    - {plan: made, by: "n[1-3]", within: 100s, after: 300s}
    - {plan: made, by: "n[1-3]", within: 100s, after: 420s}
