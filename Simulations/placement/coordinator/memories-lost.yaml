# One machine is gone. All other agents restart at once with empty state directories, because an operator has deleted these.
# Their brokers have kept the groups, and report them a moment later.
#
# Why this exists: no voter remembered the former epochs, so the next coordinator got an epoch that was used before. The
# groups remember it. Brokers treat a step with a known epoch as one that they have already carried out.
format: 1
name: memories-lost
about: After all agents have lost their state, the coordinator takes an epoch that no group has seen.
seeds: {count: 10, first: 1}
run: {warmup: 40s, until: 130s}
nodes:
  count: 5
  racks: 5
  config: {recover_after: 20s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 1MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 60s, crash: n1}
  - {at: 60s, agent-crash: "n[2-5]"}
  # The brokers need a moment to open their logs.
  - {at: 60s, for: 6s, broker-lie: {nodes: "n[2-5]", how: empty}}
  - {at: 62s, restart: {"n[2-5]": lose}}
expect:
  always:
    - one-planner-per-epoch
    - epoch-never-decreases
    - one-change-per-partition
    - quorum-kept
  eventually:
    - {coordinator: agree, at: "n[2-5]", within: 20s, after: 62s}
    - {partitions: replicated, within: 60s, after: 62s}
