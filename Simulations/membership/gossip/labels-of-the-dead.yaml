# One of five members crashes and another stops while the agent of a third is down.
#
# Why this exists: handlers deregister a server by its tags. The agent that returns learns of both departures from another
# member's list, which has no labels. The digests of the replicated state cover only present members, so no comparison brings them.
format: 1
name: labels-of-the-dead
about: An agent that was away gets the tags and domains of the members that have died or left meanwhile.
seeds: {count: 10, first: 1}
run: {warmup: 10s, until: 100s}
nodes: {count: 5, racks: 5}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 40s, agent-stop: n3}
  - {at: 25s, crash: n4}
  - {at: 30s, agent-stop: n5}
expect:
  always: [labels-kept, members-kept, events-match-views, traffic-bounded]
  eventually:
    - {views: agree, within: 10s, after: 60s}
