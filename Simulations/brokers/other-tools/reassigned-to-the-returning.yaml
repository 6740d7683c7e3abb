# An operator lets the brokers move replicas to a broker that is cut off. It returns just after Muster has decided to stop
# that change.
#
# Why this exists: the step was carried out all the same, and stopped an operator's change that could have ended.
format: 1
name: reassigned-to-the-returning
about: The broker's own change stands if the member that it waited for is back.
seeds: {count: 10, first: 1}
run: {until: 115s}
nodes:
  count: 9
  config: {recover_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 3, replicas: 3, size: 100MB}
brokers: {like: kafka}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 62378ms, for: 36119ms, broker-fault: {nodes: n1, how: cut-off}}
  - {at: 88210ms, reassign: orders}
expect:
  always: [no-harm]
