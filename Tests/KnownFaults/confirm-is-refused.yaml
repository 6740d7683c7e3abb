# The smallest part of drawn that was found to fail in the same way.
#
# Why this exists: always remedies-work: n1 refuses its own remedy (if n5 is lost permanently, run 'muster plan confirm'): no broker is missing
format: 1
name: drawn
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
