# A broker's process is suspended. Its agent's look gets no answer, and fails only after ten seconds.
#
# Why this exists: each node spoke for its own replicas, whatever their leaders said. A broker that no leader reached was
# "in sync" until its own report expired.
format: 1
name: broker-hangs
about: A replica that its leader does not reach is not in sync.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 100s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, report: 1s, election: 1s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, for: 30s, broker-fault: {nodes: n3, how: hung}}
expect:
  always: [green-is-true, stops-unnoticed, no-harm]
  eventually:
    # The poll of n3 is overdue only after 3 s. Until then only the leaders can know.
    - {reports: broker-unreached, about: n3, within: 2900ms, after: 50s}
    - {partitions: replicated, within: 10s, after: 80s}
