# A broker is down for two minutes while its agent runs on. Its groups do not elect leaders by themselves.
#
# Why this exists: the member list knows only agents. If a broker hangs or does not start beside a healthy agent, it would
# lead its partitions for ever, and they would accept no writes. But its data is still on its disk. Copying it elsewhere
# before `recover_after` would take hours, and would be undone when the broker is back.
format: 1
name: silent-broker
about: While a broker is down beside its agent, other nodes take over its leaders, and nothing is copied.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 6
  racks: 3
  config: {recover_after: 180s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {election: never}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, for: 120s, broker-crash: n5}
expect:
  always:
    - quorum-kept
    - replacement-first
    - acknowledged-data-kept
    - plan-settles
    - everything-explained
  eventually:
    # Its agent gives the broker 30 s to come back.
    - {leads: 0, at: n5, within: 40s, after: 80s}
    - {partitions: replicated, within: 20s, after: 200s}
  measure:
    moves: "== 0"
    unlawful_steps: "== 0"
