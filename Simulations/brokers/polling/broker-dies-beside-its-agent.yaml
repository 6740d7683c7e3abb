# A broker crashes, and its agent lives on. The other brokers notice only after half a minute.
#
# Why this exists: the broker's last look stayed valid for up to a minute, although every later one failed. So long Muster
# said "healthy", and let a second node stop.
format: 1
name: broker-dies-beside-its-agent
about: A broker whose looks fail is not in sync, even before the other brokers notice.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: kafka, report: 2s, election: 30s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, for: 40s, broker-crash: n3}
  - {at: 55s, stop-when-safe: {nodes: n2, down: 5s}}
expect:
  always: [green-is-true, stops-unnoticed, no-harm]
  never:
    - {member: n2, is: left, from: 50s, to: 90s}
