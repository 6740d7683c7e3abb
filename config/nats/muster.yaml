# An example of what `muster init` writes for the agent of a NATS server. muster.example.yaml has every setting.
#
# It lists no streams: Muster manages every JetStream stream.

cluster:
  name: nats                        # the same on every node
  voters: [n1, n2, n3]              # a majority of these elects the coordinator; the same on every node
  expected_members: 3               # the first plan waits for this many members

node:
  name: n1                          # unique in the cluster
  bind: 0.0.0.0:7946
  advertise: 192.0.2.11:7946        # where the other agents reach this one
  seeds: [n2.example:7946, n3.example:7946]
  domain: [rack-a]                  # the replicas of a stream go to different racks
  state_directory: /var/lib/muster

security:
  keyring: keyring.json

api:
  socket: /run/muster/api.sock

placement:
  act: on-events                    # repairs are automatic; rebalancing waits for `muster plan approve`
  balance: load                     # balances disk usage and write throughput
  recover_after: 15m                # a server that returns within this time keeps its replicas

driver:
  kind: nats
  nats:
    users: /etc/muster/nats-users   # the users that the agent logs in as: see config/manual/nats.md
