# A broker was started with the backup of another cluster, whose machines are unknown here. Then a node is lost.
#
# Why this exists: so many missing members at once look like a network fault, and then nothing is recovered. One broker must
# not be able to stop all recoveries by reporting unknown members.
format: 1
name: restored-broker
about: Lost replicas are recovered although one broker reports unknown members.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 200s}
nodes:
  count: 7
  config: {recover_after: 10s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 45s, direct: {drain: n7}}
  - {at: 90s, broker-lie: {nodes: n7, how: restored}}
  - {at: 100s, crash: n5}
expect:
  always: [quorum-kept, replacement-first, acknowledged-data-kept]
  eventually:
    - {replicas: 0, at: n5, within: 60s, after: 100s}
    - {partitions: replicated, within: 60s, after: 100s}
