# The host of a controller and of the coordinator dies. Before the other brokers notice, another controller gets its first agent.
#
# Why this exists: the new agent knew that a member was dead, but not which broker was beside it. So it counted that broker as in
# sync, and allowed a stop that would have cost the metadata quorum its majority.
format: 1
name: new-agent-just-after-a-death
about: A new agent does not count on a broker whose host may have just died.
seeds: {count: 20, first: 1}
nodes:
  count: 5
  config:
    recover_after: 10s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: load
    balance_after: 20s
voters: [n1, n2, n4]
topics:
- {name: orders, partitions: 1, replicas: 2, size: 400MB, traffic: 2MB/s, skew: 10x}
- {name: logs, partitions: 5, replicas: 2, size: 1MB, traffic: 2MB/s, skew: 10x}
brokers: {like: kafka, cancels: true, disk: 100GB, needs: 2, quorum: [n1, n2, n3], agentless: n3}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 23516ms, set-act: {nodes: n2, act: never}}
- {at: 30304ms, for: 28990ms, broker-fault: {nodes: n2, how: other-cluster}}
- {at: 56755ms, for: 27434ms, crash: n1}
- {at: 60704ms, restart: n3}
run: {until: 75s}
expect: {always: [stops-unnoticed]}
