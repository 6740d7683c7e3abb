# An operator pauses a plan, and wants to resume it while all agents are down.
#
# Why this exists: the simulated operator did not retry the command, so the plan stayed paused.
format: 1
name: resume-without-agents
about: A pause survives the crash of all agents, and a later resume completes the move.
seeds: [98000626]
nodes:
  count: 3
  racks: 2
  config:
    recover_after: 20s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 400
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 6, replicas: 2, size: 1MB}
- {name: logs, partitions: 4, replicas: 3, size: 1MB}
brokers: {like: rabbitmq, cancels: true, disk: 100GB}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 9494ms, direct: pause}
- {at: 14029ms, for: 29s, agent-crash: all}
- {at: 31669ms, direct: resume}
run: {until: 300s, quiet: 165s}
expect:
  eventually:
  - {partitions: replicated, within: 165s, after: quiet}
