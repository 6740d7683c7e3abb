# Two nodes cannot reach each other for ten minutes, and all others reach both. Each group elects a leader that all its
# members can hear.
#
# Why this exists: to Muster such a node seems to lead less than its share. But if it gets the lead back, the group stops
# until the next election, with RabbitMQ for half a minute, again and again.
format: 1
name: election-stands
about: If a group has voted a member out of the lead, it does not get the lead back while its links may be the reason.
seeds: {count: 5, first: 1}
run: {warmup: 20s, until: 900s}
nodes:
  count: 3
  config: {recover_after: 30s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: q1, partitions: 1, replicas: 3}
  - {name: q2, partitions: 1, replicas: 3}
  - {name: q3, partitions: 1, replicas: 3}
  - {name: q4, partitions: 1, replicas: 3}
  - {name: q5, partitions: 1, replicas: 3}
  - {name: q6, partitions: 1, replicas: 3}
brokers: {foreign: true}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 120s, for: 600s, cut: "n1 <-> n2"}
expect:
  always: [quorum-kept, plan-settles, everything-explained]
  eventually:
    - {leads: "<= 2", at: n1, within: 20s, after: 100s}
  sometimes: [cut]
  measure:
    leader_changes: "<= 25"
    refused_steps: "<= 20"
    unlawful_steps: "== 0"
