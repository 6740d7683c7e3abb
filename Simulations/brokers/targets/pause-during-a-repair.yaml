# A replica pauses for three seconds while its queue is repaired, in a cluster with two racks.
#
# Why this exists: the broker refused the target once, and the new replica joined the other two in their rack.
format: 1
name: pause-during-a-repair
about: A refusal during a short pause does not send a replica to a worse rack.
seeds: [95002503]
run: {until: 246s}
nodes:
  count: 6
  racks: 2
  config: {recover_after: 30s, stall_after: 40s, act: always, scale: 4000}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 8, replicas: 3, size: 10MB}
brokers: {like: rabbitmq, spread: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 5s, create: orders}
- {at: 40000ms, broker-crash: n5}
- {at: 54060ms, for: 8s, loss: 10%}
- {at: 190000ms, broker-crash: n3}
- {at: 228736ms, for: 3s, pause: n4}
expect: {always: [replicas-in-distinct-racks]}
