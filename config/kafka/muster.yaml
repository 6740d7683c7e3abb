# An example of what `muster init` writes for the agent of a Kafka broker. muster.example.yaml has every setting.
#
# It lists no topics: Muster manages every partition of Kafka, and keeps its number of replicas.

cluster:
  name: kafka                       # the same on every node
  voters: [k1, k2, k3]              # a majority of these elects the coordinator; the same on every node
  expected_members: 3               # the first plan waits for this many members

node:
  name: k1                          # unique in the cluster
  bind: 0.0.0.0:7946
  advertise: 192.0.2.11:7946        # where the other agents reach this one
  seeds: [k2.example:7946, k3.example:7946]
  domain: [rack-a]                  # as in broker.rack: the replicas of a partition go to different racks
  state_directory: /var/lib/muster

security:
  keyring: keyring.json

api:
  socket: /run/muster/api.sock

placement:
  act: on-events                    # repairs are automatic; rebalancing waits for `muster plan approve`
  balance: load                     # balances disk usage and write throughput
  recover_after: 15m                # a broker that returns within this time keeps its replicas

driver:
  kind: kafka
  kafka:
    bootstrap: [localhost:9092]     # this host's broker first; others may follow
    # command_config: /etc/kafka/client.properties      # for TLS or a password: the file that Kafka's own tools use
