# A topic has one replica, and min.insync.replicas is 2. Its partitions are spread unevenly, and an operator tries a drain
# and a higher replication factor.
#
# Why this exists: Kafka counts a replica that is being added, so writes stop until it is in sync.
format: 1
name: copy-would-stop-writes
about: No move that stops writes starts without consent.
seeds: {count: 3, first: 1}
run: {warmup: 5s, until: 100s}
nodes: {count: 4}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 6, replicas: 1, size: 400MB}
brokers: {like: kafka, needs: 2, caps_needs: true}
timeline:
  - {at: 40s, resize: {topic: orders, replicas: 3}}
  - {at: 50s, direct: {drain: n1, careful: true}}
expect:
  measure:
    objections: "== 2"
    moves: "== 0"
    unwritable: "== 0"
