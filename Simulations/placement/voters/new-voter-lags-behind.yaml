# The future voter has a slow link. While an operator issues a command every second, it always lacks the last one.
#
# Why this exists: a command that only the former voter has saved would be lost with that voter.
format: 1
name: new-voter-lags-behind
about: The voters change only once the new one has saved all operations.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 3, config: {act: on-events, probe: 5s, timeout: 2s}}
voters: [n1]
topics: |
  orders/0 1MB n1 n2 n3
brokers: {like: nats}
timeline:
  - {at: 21s, for: 19s, latency: {way: "* -> n2", value: 1200ms}}
  - {at: 25500ms, change-voters: [n2]}
  - {at: 25s, direct: {cordon: n3}}
  - {at: 26s, direct: {uncordon: n3}}
  - {at: 27s, direct: {cordon: n3}}
  - {at: 28s, direct: {uncordon: n3}}
  - {at: 29s, direct: {cordon: n3}}
  - {at: 30s, direct: {uncordon: n3}}
  - {at: 31s, direct: {cordon: n3}}
  - {at: 32s, direct: {uncordon: n3}}
  - {at: 33s, direct: {cordon: n3}}
  - {at: 34s, direct: {uncordon: n3}}
expect:
  eventually:
    - {says: the voters change to n2, at: n1, within: 1s, after: 34s}
    - {says: the voters are n2, within: 30s, after: 40s}
