# A node has crashed, and an operator follows the remedies as soon as its agent is declared dead.
#
# Why this exists: other brokers still see its broker then, so 'plan confirm' would answer that none is missing.
format: 1
name: no-confirm-just-after-a-crash
about: Status recommends no confirmation while the broker is still seen.
seeds: [1]
run: {until: 60s}
nodes: {count: 8, config: {recover_after: 900s, act: always, scale: 4000}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 4, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, spread: true}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5s, create: orders}
- {at: 40s, crash: n5}
- {at: 43500ms, follow-remedies: {}}
expect: {always: [remedies-work]}
