# Two of three voters are down for a minute. Meanwhile a broker dies for good.
#
# Why this exists: voters may be on machines that are serviced, or lost, at the same time. The coordinator is healthy and
# sees nearly all members. But it cannot know whether another node was promised a higher epoch meanwhile. So it makes no
# plans, says why, and continues as soon as one voter is back.
format: 1
name: voters-lost
about: Without a majority of the voters the membership works and nothing is planned. With it, lost replicas are recovered.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 240s}
nodes:
  count: 9
  racks: 3
  # One confirmation is enough here, so that only the lost majority prevents a plan.
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, recover_confirmations: 1}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, for: 60s, crash: [n2, n3]}
  - {at: 64s, crash: n7}
expect:
  always:
    - one-coordinator-per-epoch
    - epoch-never-decreases
    - quorum-kept
    - replacement-first
    - recovery-after-delay
    - moves-near-optimum
    - everything-explained
  never:
    - {plan: made, by: all, from: 64s, to: 120s}
    - {member: healthy, is: dead, at: healthy}
  eventually:
    - {partitions: replicated, within: 10s, after: 40s}
    - {member: n7, is: dead, at: healthy, within: 20s, after: 64s}
    - {partitions: replicated, within: 60s, after: 130s}
    - {coordinator: agree, at: healthy, within: 10s, after: 125s}
