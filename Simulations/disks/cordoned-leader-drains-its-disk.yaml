# Kafka has cordoned a whole broker, which still leads. Agents drain one of its disks, so the replicas go to other brokers.
#
# Why this exists: agents took the cordon for maintenance, and first asked for another leader. Kafka refuses that list.
format: 1
name: cordoned-leader-drains-its-disk
about: Kafka's cordon means the same to agents as to commands.
seeds: {count: 2, first: 1}
run: {warmup: 15s, until: 160s, data: in-place}
nodes: {count: 4, config: {act: on-events}}
voters: [n1]
topics: |
  orders/0 200MB n2 n1 n3
brokers:
  like: kafka
  cordons: true
  bandwidth: 100MB/s
  disks: {sizes: [1GB, 100MB], weights: [1, 0]}
timeline:
  - {at: 20s, broker-drain: n2}
  - {at: 40s, direct: {drain: n2, disk: /d1}}
expect:
  eventually:
    - {replicas: 0, at: n2, within: 100s, after: 40s}
  measure: {objections: "== 0"}
