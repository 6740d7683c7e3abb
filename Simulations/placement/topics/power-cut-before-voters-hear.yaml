# Two of three voters are slow just when the coordinator plans the first partitions. A second later all hosts lose power,
# and only these two return at first.
#
# Why this exists: what only the coordinator has saved is lost with it. The other voters then create the partitions a second
# time.
format: 1
name: power-cut-before-voters-hear
about: A creation begins only once a majority of the voters remembers who creates.
seeds: {count: 20, first: 1}
run: {until: 100s}
nodes:
  count: 5
  config: {recover_after: 60s, stabilize: 3s, renew: 1s, expected_members: 2, moves: 50, moves_in: 50, moves_out: 50,
    mass_failure_percent: 100, minimum_present_percent: 0}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 10, replicas: 2, size: 1MB}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 2s, direct: pause}
  - {at: 10s, for: 2s, pause: [n2, n3]}
  - {at: 10s, direct: resume}
  - {at: 11s, crash: all}
  - {at: 20s, restart: [n2, n3]}
  - {at: 22s, direct: resume}
  - {at: 50s, restart: [n1, n4, n5]}
expect:
  always: [nothing-lost]
  eventually:
    - {partitions: replicated, within: 40s, after: 50s}
