# A leader restarts during a drain. A rebalance follows at once, and moves that broker's replica.
#
# Why this exists: a rebalance may remove a replica that was away earlier. Only a repair has to keep it.
format: 1
name: rebalance-is-no-repair
about: A rebalance may move the replica of a broker that has restarted during the drain before it.
seeds: [1202874912]
run: {warmup: 20s, until: 1380s, quiet: 960s, ends: settled}
nodes: {count: 5, config: {recover_after: 20s, stall_after: 600s, act: always, scale: 1}}
voters: [n1, n2, n3]
topics: |
  orders/0 600MB n1 n2 n3
  orders/1 600MB n2 n3 n4
  logs/0 1MB n1 n2 n3
  logs/1 1MB n2 n3 n4
  logs/2 1MB n3 n4 n5
  logs/3 1MB n4 n5 n1
  logs/4 1MB n5 n1 n2
brokers: {bandwidth: 10MB/s, like: kafka, needs: 2}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 2s, direct: {cordon: n5}}
- {at: 30s, direct: {drain: n1}}
- {at: 40s, when: {copied: 39%}, for: 5s, broker-crash: leader}
- {at: 100s, direct: {uncordon: n5}}
expect: {always: [returned-replica-kept]}
