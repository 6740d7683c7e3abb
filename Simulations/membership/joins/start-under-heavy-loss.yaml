# Thirty-two nodes start at once, with sealed datagrams, while nearly half of all datagrams are lost.
#
# Why this exists: the first message of a node, the challenge to its sender, and the answer all arrive one time out of six.
# So the pauses between attempts stay short for a while before they double. If they doubled from the beginning, the last
# node would be alone for half a minute or longer.
format: 1
name: start-under-heavy-loss
about: A cluster forms within seconds even if nearly every other datagram is lost.
seeds: {count: 10, first: 1}
run: {sealed: true, warmup: 10s, until: 60s}
nodes: {count: 32, join: {via: n1, over: 0s}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}, loss: 45%}
expect:
  always: [incarnation-monotonic, no-resurrection, datagrams-conserved]
  sometimes: [loss]
  measure:
    formed: "< 10s"
