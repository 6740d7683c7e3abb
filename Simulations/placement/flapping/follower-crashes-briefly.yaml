# A broker that was written for Muster, and leads nothing, crashes twice for two seconds.
#
# Why this exists: no report expires and no leader changes, so only the closed connection shows these failures.
format: 1
name: follower-crashes-briefly
about: Every crash beside a running agent is seen, however soon the broker is back.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 70s}
nodes: {count: 3}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
brokers: {bandwidth: 10MB/s}
timeline:
  - {at: 30s, for: 2s, broker-crash: n2}
  - {at: 50s, for: 2s, broker-crash: n2}
expect:
  always: [no-harm, broker-states-true]
  eventually:
    - {reports: broker-down, about: n2, within: 500ms, after: 30s}
    - {reports: flapping, about: n2, within: 10s, after: 50s}
