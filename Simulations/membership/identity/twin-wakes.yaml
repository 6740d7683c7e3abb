# A process is paused while another one starts with its identity at another address. It wakes up when all members have known
# of the new one for long.
#
# Why this exists: this happens if a virtual machine is moved but still runs at its old place, or if a Pod is replaced while
# its node is unreachable. The old process still believes that it is the member. If others answer its probes, two processes
# with one identity keep running, and claims of the older one count as those of the newer. So the only answer that it may
# get is that it was replaced, and then it must stop sending at once.
#
# Members do not compare their lists here. Otherwise the old process would learn of the new one from a comparison, too, but in
# a large cluster that can take long.
format: 1
name: twin-wakes
about: A process that was replaced during a pause learns it from the answer to its first packet and stops sending.
seeds: {count: 20, first: 1}
run: {warmup: 15s, until: 120s}
nodes: {count: 12, config: {without: [anti-entropy]}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, for: 60s, pause: n4}
  - {at: 21s, twin: n4}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - self-never-accused
    - events-match-views
    - traffic-bounded
  never:
    - {member: healthy, is: dead}
    - {member: healthy, is: suspect, from: 60s}
  eventually:
    # A probe, the answer to it, a ping to the newer process and its ack: two periods at the most.
    - {superseded: n4, within: 3s, after: 80s}
    - {members: "== 12", at: healthy, within: 1s, after: 110s}
    - {suspects: "<= 0", within: 1s, after: 110s}
