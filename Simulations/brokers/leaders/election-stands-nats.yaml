# Two servers cannot reach each other for ten minutes, and the third reaches both. Each stream elects the third.
#
# Why this exists: unlike RabbitMQ, NATS hands the lead to a server that a member cannot hear. The stream then stops until the
# next election, each time.
format: 1
name: election-stands-nats
about: A server that a stream has voted out of the lead gets it back ever more seldom.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 900s}
nodes:
  count: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, for: 600s, cut: "n1 <-> n2"}
expect:
  always: [quorum-kept, plan-settles, everything-explained]
  measure:
    leader_changes: "<= 40"
    unlawful_steps: "== 0"
