# A member that has declared its only peer dead hangs, and is stopped as it wakes up.
#
# Why this exists: it has nobody to tell, so its leave is complete at once. Packets that it reads before its next timer must not
# make it forget to report that.
format: 1
name: lone-member-stops-with-unread-packets
about: A member without peers finishes its stop, even if packets arrive meanwhile.
seeds: {count: 3, first: 1}
run: {until: 70s}
nodes: {count: 2}
timeline:
  - {at: 5s, for: 30s, cut: "* -> n1"}
  - {at: 33s, for: 8s, pause: n1}
  - {at: 41s, for: 1s, agent-stop: n1}
expect:
  eventually:
    - {member: n1, is: alive, at: n2, within: 20s, after: 42s}
