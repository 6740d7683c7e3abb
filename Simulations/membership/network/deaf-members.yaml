# Two of forty members receive nothing for twenty seconds and then everything for twenty seconds, three times. What they
# send arrives.
#
# Why this exists: a firewall rule or a full receive queue blocks one direction of a link. A detector in which only the
# accused member answers then goes round in circles: the deaf members accuse all others, these refute, the deaf ones are
# declared dead and come back (Rapid, figure 9: every other system flaps or loses healthy members). Here no healthy member
# may be lost, and the load must stay bounded.
format: 1
name: deaf-members
about: Members that receive nothing cause no deaths of healthy members.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 180s}
nodes: {count: 40}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 20s, cut: "* -> n[1-2]"}
  - {at: 70s, for: 20s, cut: "* -> n[1-2]"}
  - {at: 110s, for: 20s, cut: "* -> n[1-2]"}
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
    - {member: healthy, is: dead, at: healthy}
    - {member: healthy, is: suspect, at: healthy, longer_than: 5s}
  eventually:
    - {views: agree, within: 15s, after: quiet}
    - {suspects: "<= 0", within: 15s, after: quiet}
  sometimes: [refutation, cut]
  measure:
    healthy_false_deaths: "== 0"
    # A member that hears no others accuses less and less. Otherwise there would be four times as many suspicions.
    healthy_false_suspicions: "<= 900"
    accusations: "<= 75"
    messages_per_node_second: "<= 3.5"
