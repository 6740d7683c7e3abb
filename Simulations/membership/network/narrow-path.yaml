# One node is behind a tunnel that silently drops packets of more than 1000 bytes.
#
# Why this exists: the member list comes in packets as large as every IPv6 path must pass. If they are dropped, a node that
# depended on them would never join, although all its probes are answered. So the essential facts must also fit into small
# packets: which members exist, which have died and which are back.
format: 1
name: narrow-path
about: Behind a path that drops large packets a node still learns of all others, and no healthy member is declared dead.
seeds: {count: 20, first: 1}
run: {warmup: 60s, until: 240s}
nodes: {count: 40}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
  "n40 <-> *": {mtu: 1000B}
timeline:
  - {at: 80s, crash: n20}
  - {at: 140s, restart: n20}
expect:
  never:
    - {member: healthy, is: dead}
  eventually:
    - {member: n20, is: dead, within: 15s, after: 80s}
    - {member: n20, is: alive, within: 10s, after: 140s}
    - {views: agree, within: 1s, after: 200s}
