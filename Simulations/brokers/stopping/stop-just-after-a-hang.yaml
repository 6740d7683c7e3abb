# A broker hangs just before another node has handed its leaders over and would stop. Looks are ten seconds apart.
#
# Why this exists: the last look may be older than what the brokers know. Only a look that began after the question shows
# that the node is needed.
format: 1
name: stop-just-after-a-hang
about: A node can stop only by a look that began after the question.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 120s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, report: 10s, election: 500ms}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, direct: {maintenance: n2, lasts: 10m}}
  - {at: 62s, stop-when-safe: {nodes: n2, down: 5s}}
  - {at: 62500ms, for: 30s, broker-fault: {nodes: n3, how: hung}}
expect:
  always: [stops-unnoticed]
  never:
    - {member: n2, is: left, from: 50s, to: 92s}
