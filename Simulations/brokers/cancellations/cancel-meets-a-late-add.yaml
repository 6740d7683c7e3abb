# A move waits a minute for a leader whose polls are slow. It is taken back just as that leader adds the new member.
#
# Why this exists: the leader's agent must still know that the fourth voter is Muster's own. Otherwise it stays for ever.
format: 1
name: cancel-meets-a-late-add
about: A member that is added after its move was cancelled goes again.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 240s}
nodes: {count: 4, config: {stall_after: 10s, act: on-events}}
voters: [n2, n3, n4]
topics: |
  orders/0 100MB n1 n2 n3
brokers: {foreign: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 24s, for: 60s, adapter-slow: {nodes: n1, polls: 14s}}
  - {at: 30s, direct: {drain: n3}}
  - {when: {before: add-learner}, direct: {uncordon: n3}}
expect:
  eventually:
    - {partitions: replicated, within: 5s, after: 230s}
