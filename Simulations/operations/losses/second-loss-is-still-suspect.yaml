# Two hosts are lost at once. When the operator reads the status, one is dead and the other is still suspect.
#
# Why this exists: status recommended `muster plan confirm` for both, but a confirmation does not give up a suspect member. Its replicas
# then waited for the whole recovery delay.
format: 1
name: second-loss-is-still-suspect
about: Status recommends a confirmation only once it covers every node that it names.
seeds: [103003904]
run: {until: 121s}
nodes: {count: 5, racks: 2, config: {recover_after: 900s, act: on-events, scale: 1}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 8, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, spread: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5s, create: orders}
- {at: 40s, crash: n3}
- {at: 40s, crash: n4}
- {at: 41s, follow-remedies: {}}
expect: {always: [remedies-work]}
