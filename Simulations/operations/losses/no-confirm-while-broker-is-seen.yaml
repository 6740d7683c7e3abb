# A node has just crashed, and other brokers have not noticed yet.
#
# Why this exists: status recommended 'plan confirm' from an older hold, and the command answered that no broker is missing.
format: 1
name: no-confirm-while-broker-is-seen
about: Status does not recommend confirming the loss of a broker that others still see.
seeds: [92000967]
run: {until: 54s}
nodes: {count: 8, config: {recover_after: 900s, act: always, scale: 4000}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, spread: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5s, create: orders}
- {at: 40s, crash: n5}
- {at: 44s, follow-remedies: {}}
expect: {always: [remedies-work]}
