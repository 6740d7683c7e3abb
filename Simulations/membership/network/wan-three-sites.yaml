# Three sites are 200 ms apart (round trip), with a local network inside each. Then the link between two of them gets
# slower, and a node crashes.
#
# Why this exists: with one timeout for all peers, either a crash in the same site is found late, or every probe to another
# continent fails. The usual answer is separate settings for "LAN" and "WAN". Here the timeout for each peer follows the
# measured round trips, within the period. So the defaults work for both.
format: 1
name: wan-three-sites
about: Over three sites 200 ms apart no member is wrongly suspected, and a crash is found as fast as in one site.
seeds: {count: 20, first: 1}
run: {warmup: 30s, until: 180s}
nodes: {count: 24, zones: {ams: 34%, nyc: 33%, sin: 33%}}
links:
  default: {latency: {uniform: {min: 200us, max: 2ms}}}
  matrix:
    ams: {nyc: {uniform: {min: 95ms, max: 105ms}}, sin: {uniform: {min: 95ms, max: 105ms}}}
    nyc: {sin: {uniform: {min: 95ms, max: 105ms}}}
timeline:
  - {at: 60s, for: 60s, latency: {value: {uniform: {min: 95ms, max: 125ms}}, way: "nyc <-> sin"}}
  - {at: 130s, crash: n10}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - events-match-views
  never:
    - {member: healthy, is: suspect}
    - {member: healthy, is: dead}
  eventually:
    - {views: agree, within: 5s, after: 30s}
    - {member: n10, is: dead, at: all, within: 20s, after: 130s}
    - {views: agree, within: 20s, after: 130s}
  measure:
    all_know: "< 18s"
    messages_per_node_second: "<= 2.3"
