# Three datagrams in ten are lost for three minutes in a cluster of thirty-two.
#
# Why this exists: at this loss every second round trip fails, and so does every fifth probe with all its helpers. Updates
# arrive late. In this situation detectors get into a storm in which all members suspect each other. Here members may be
# suspected, but refutations must win nearly always, and the cluster must be calm as soon as the loss ends.
format: 1
name: loss-30-percent
about: At 30 % loss no live member is declared dead.
seeds: {count: 10, first: 1}
run: {warmup: 20s, until: 250s}
nodes: {count: 32}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 180s, loss: 30%}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagram-fits-mtu
    - traffic-bounded
  never:
    - {member: all, is: dead}
  eventually:
    - {views: agree, within: 10s, after: quiet}
    - {suspects: "<= 0", within: 10s, after: quiet}
  sometimes: [loss, indirect-probe, indirect-ack, nack]
  measure:
    false_deaths: "== 0"
    # 32 members probe 180 times each; one ping and three helpers would fail 1,300 times.
    accusations: "<= 150"
    suspects_peak: "<= 10"
    messages_per_node_second: "<= 10"
