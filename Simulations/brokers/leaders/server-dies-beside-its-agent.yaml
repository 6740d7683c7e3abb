# A NATS server crashes, and its agent lives on. The streams that it led elect other leaders.
#
# Why this exists: Muster balanced the leaders back to the dead server. Each attempt made a healthy leader step down: 77 to
# 162 elections in 25 seconds, where NATS needs two.
format: 1
name: server-dies-beside-its-agent
about: No leader is sent to a broker that is gone.
seeds: {count: 20, first: 1}
run: {warmup: 40s, until: 100s}
nodes:
  count: 3
  config: {recover_after: 60s, stabilize: 2s, renew: 1s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 3, size: 1MB}
brokers: {like: nats}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 50s, broker-crash: n3}
expect:
  always: [no-harm, green-is-true]
  measure:
    # The server leads two of six streams. Each of them may be balanced once more.
    leader_changes: "<= 4"
