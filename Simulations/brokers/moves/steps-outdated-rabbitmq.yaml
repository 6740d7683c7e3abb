# Two nodes are drained in turn, while brokers and agents fail for a few seconds each. So many steps were made from reports
# that no longer hold.
#
# Why this exists: the broker compares nothing. Only the agent's check against its newest look keeps an outdated step from
# doing harm.
format: 1
name: steps-outdated-rabbitmq
about: A step is held against the newest look before the broker gets it.
seeds: {count: 3, first: 1}
run: {warmup: 50s, until: 260s}
nodes:
  count: 5
  config: {recover_after: 60s, stabilize: 1s, renew: 1s, moves: 2, flap_departures: 0}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 20, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, election: 300ms}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, direct: {drain: n2}}
  - {at: 60000ms, for: 3s, broker-crash: n4}
  - {at: 67130ms, for: 3s, broker-fault: {nodes: n5, how: cut-off}}
  - {at: 74260ms, for: 3s, agent-crash: n3}
  - {at: 81390ms, for: 3s, broker-crash: n2}
  - {at: 88520ms, for: 3s, broker-fault: {nodes: n4, how: cut-off}}
  - {at: 95650ms, for: 3s, agent-crash: n5}
  - {at: 102780ms, for: 3s, broker-crash: n3}
  - {at: 109910ms, for: 3s, broker-fault: {nodes: n2, how: cut-off}}
  - {at: 110s, direct: {uncordon: n2}}
  - {at: 110s, direct: {drain: n3}}
  - {at: 117040ms, for: 3s, agent-crash: n4}
  - {at: 124170ms, for: 3s, broker-crash: n5}
  - {at: 131300ms, for: 3s, broker-fault: {nodes: n3, how: cut-off}}
  - {at: 138430ms, for: 3s, agent-crash: n2}
  - {at: 145560ms, for: 3s, broker-crash: n4}
  - {at: 152690ms, for: 3s, broker-fault: {nodes: n5, how: cut-off}}
  - {at: 159820ms, for: 3s, agent-crash: n3}
expect:
  always: [quorum-kept, replacement-first, no-harm, compared-and-set]
  eventually:
    - {partitions: replicated, within: 80s, after: 170s}
