# A node is cut off four times, each time for 3 s.
format: 1
name: harmless-outages-do-not-count
seeds: [8101832]
run: {warmup: 20s, until: 134s, ends: settled}
nodes:
  count: 5
  racks: 3
  config: {recover_after: 900s, flap_quiet: 600s, act: always, scale: 400}
voters: [n1, n3, n4]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {bandwidth: 10MB/s, like: rabbitmq}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 38s, for: 3s, broker-fault: {nodes: n3, how: cut-off}}
- {at: 50s, for: 3s, broker-fault: {nodes: n3, how: cut-off}}
- {at: 85s, for: 3s, cut: n3 -> *}
- {at: 124s, for: 3s, cut: n3 -> *}
expect: {always: [no-harm]}
