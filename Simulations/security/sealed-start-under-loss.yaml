# Thirty-two members start at once through one seed, with sealed datagrams, while three of ten are lost.
#
# Why this exists: a new member has to confirm its first message before others accept it, so that recordings cannot get in.
# That takes three datagrams, and all of them arrive one time out of three. So the first message is sent three times at
# once. If it were sent once, half of the members would be known to all after 1.2 s or more instead of 0.7 s. When the
# pauses between attempts doubled each time, too, the last members joined after twenty seconds, and some after more than a
# minute. Without sealing all was done in two seconds, so the problem was not noticed.
format: 1
name: sealed-start-under-loss
about: A cluster with sealed datagrams forms within seconds, although three of ten are lost.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 0s, until: 20s}
nodes: {count: 32, join: {via: n1, over: 0s}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}, loss: 30%}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - events-match-views
    - datagrams-conserved
    - datagram-fits-mtu
  never:
    - {member: all, is: dead}
  sometimes: [loss]
  measure:
    formed: "< 15s"
    join_p50: "< 900ms"
