# Every fifth datagram is lost for two minutes in a cluster of twelve.
#
# Why this exists: a bad switch or a full receive buffer must not look like many deaths. On such a network a single ping
# fails one time in three. Four things keep the member list right: a second ping within the period, indirect probes,
# suspicions that can be refuted, and refutations that arrive in time.
format: 1
name: loss-20-percent
about: At 20 % loss and with the default parameters, no live member is declared dead, and hardly any is suspected.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 180s}
nodes: {count: 12}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 120s, loss: 20%}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
    - datagrams-conserved
  never:
    - {member: healthy, is: dead}
  eventually:
    - {views: agree, within: 20s, after: 150s}
  measure:
    false_deaths: "== 0"
    # 12 members probe 120 times each.
    suspicions: "<= 60"
    messages_per_node_second: "<= 12"
