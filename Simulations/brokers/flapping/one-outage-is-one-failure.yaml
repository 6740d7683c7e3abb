# A broker is cut off once. Meanwhile the agents beside its leaders restart, so for a moment nobody reports that it is missed.
#
# Why this exists: that silence is no return, and what follows is no relapse.
format: 1
name: one-outage-is-one-failure
about: After one failure leaders return at once, even if other agents have restarted meanwhile.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 6, config: {act: on-events}}
voters: [n4, n5, n6]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n2 n3 n1
  orders/2 10MB n3 n1 n2
brokers: {like: rabbitmq}
timeline:
  - {at: 30s, for: 60s, broker-fault: {nodes: n3, how: cut-off}}
  - {at: 45s, for: 15s, agent-crash: [n1, n2]}
expect:
  eventually:
    - {leads: 1, at: n3, within: 30s, after: 95s}
