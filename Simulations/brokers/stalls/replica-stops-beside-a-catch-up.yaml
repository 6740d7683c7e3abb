# A replica stops while another one catches up between the same two brokers.
#
# Why this exists: their connection works, so the long catch-up is no reason for the silence.
format: 1
name: replica-stops-beside-a-catch-up
about: A stopped replica is rebuilt although another one advances on its link.
seeds: {count: 3, first: 1}
run: {warmup: 8s, until: 110s}
nodes: {count: 4, config: {act: on-events, recover_after: 20s, stall_after: 20s}}
voters: [n1, n2, n4]
topics: |
  a/0 10MB n1 n2 n3
  b/0 5GB n3 n1 n2 behind=n1
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 9s, append: {topic: b, bytes: 1kB}}
  - {at: 20s, broker-fault: {nodes: n3, how: replica-stops}}
expect:
  eventually:
    - {replicas: 1, at: n4, within: 70s, after: 30s}
