# The agents restart one by one, with an adapter that reads the zones. An operator approves the proposal. Later a
# node is emptied and uncordoned.
#
# Why this exists: an upgrade moved every replica that shared a zone, without approval.
format: 1
name: upgrade-reads-zones
about: Zones that an upgrade reveals start no move until an operator approves.
seeds: {count: 2, first: 1}
run: {warmup: 40s, until: 260s}
nodes: {count: 6, racks: 3, config: {stabilize: 2s}}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n4
  orders/1 1MB n2 n3 n5
  orders/2 1MB n3 n4 n6
  orders/3 1MB n4 n5 n1
  orders/4 1MB n5 n6 n2
  orders/5 1MB n6 n1 n3
brokers: {like: rabbitmq, infer_racks: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
  - {at: 50s, for: 2s, agent-stop: n1}
  - {at: 60s, for: 2s, agent-stop: n2}
  - {at: 70s, for: 2s, agent-stop: n3}
  - {at: 80s, for: 2s, agent-stop: n4}
  - {at: 90s, for: 2s, agent-stop: n5}
  - {at: 100s, for: 2s, agent-stop: n6}
  - {at: 150s, approve: {}}
  - {at: 200s, direct: {drain: n6}}
  - {at: 225s, direct: {uncordon: n6}}
expect:
  never:
    - {plan: copies, by: all, from: 45s, to: 149s}
  eventually:
    - {reports: racks-changed, within: 5s, after: 140s}
    - {plan: made, within: 10s, after: 150s}
    - {replicas: 3, at: all, within: 30s, after: 230s}
