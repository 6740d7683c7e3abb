# A node crashes before it has joined the groups that were to move to it, while the agent of another member is missing.
#
# Why this exists: the planner missed the lost target, and called the next move of a whole group a repair.
format: 1
name: target-lost-beside-a-missing-agent
about: A move of a group that lacks nothing is no repair.
seeds: [1, 2, 3001236]
run: {until: 87s}
nodes: {count: 9, racks: 3, config: {recover_after: 20s}}
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 5, replicas: 5, size: 400MB}
brokers: {like: nats, cancels: true, disk: 100GB, quorum: [n1, n2, n3]}
timeline:
- {at: 40s, for: 43s, agent-crash: n3}
- {at: 44s, crash: spare(n9)}
expect: {always: [recovery-after-delay]}
