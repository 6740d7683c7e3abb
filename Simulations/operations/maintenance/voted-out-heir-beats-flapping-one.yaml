# A follower crashes twice. A link fails for a while, so the leader is voted out. Then its successor goes into maintenance.
#
# Why this exists: neither follower was to lead, so the flapping one was as good an heir as the other.
format: 1
name: voted-out-heir-beats-flapping-one
about: Leaders are handed to a member that was voted out rather than to a flapping one.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 190s}
nodes: {count: 3, config: {act: on-events}}
voters: [n1, n2, n3]
topics: |
  orders/0 10MB n1 n2 n3
  orders/1 10MB n1 n2 n3
  orders/2 10MB n1 n2 n3
  orders/3 10MB n1 n2 n3
brokers: {like: nats}
timeline:
  - {at: 30s, for: 15s, broker-crash: n2}
  - {at: 70s, for: 15s, broker-crash: n2}
  - {at: 100s, for: 40s, cut: "n1 <-> n2"}
  - {at: 160s, direct: {maintenance: n3, lasts: 1m}}
expect:
  eventually:
    - {leads: ">= 1", at: n3, within: 1s, after: 158s}
    - {leads: 4, at: n1, within: 1s, after: 185s}
