# Thirty-two members start within a second, with sealed datagrams, and nothing is lost.
#
# Why this exists: a member that hears from another one for the first time asks it to confirm that, which takes two more
# datagrams. When each first ping was sent three times as a precaution against loss, there were three challenges, three
# confirmations and three acks. That was a third of all datagrams in the first minutes after a common start.
format: 1
name: sealed-start
about: After a common start each pair of members needs only one confirmation.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 5s, until: 60s}
nodes: {count: 32, join: {via: n1, over: 1s}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - events-match-views
    - datagrams-conserved
    - datagram-fits-mtu
  never:
    - {member: all, is: suspect}
  measure:
    challenges: "<= 100"
