# A copy completes while moves are paused. Then its node is down for 40 s.
#
# Why this exists: a replica that holds everything has the usual time to return, even if its move has not ended.
format: 1
name: complete-copy-outlasts-a-restart
about: A complete copy is kept while its node restarts.
run: {warmup: 20s, until: 200s}
nodes:
  count: 5
  config: {act: on-events, recover_after: 10m, report_patience: 10s, stabilize: 2s}
voters: [n1, n2, n3]
topics: |
  orders/0 200MB n1 n2 n3
brokers: {like: rabbitmq, bandwidth: 10MB/s}
timeline:
  - {at: 20s, direct: {cordon: n5}}
  - {at: 22s, direct: {drain: n3}}
  - {at: 30s, direct: pause}
  - {at: 50s, direct: {uncordon: n5}}
  - {at: 60s, for: 40s, crash: n4}
  - {at: 120s, direct: resume}
expect:
  eventually:
    - {replicas: 0, at: n3, within: 10s, after: 120s}
