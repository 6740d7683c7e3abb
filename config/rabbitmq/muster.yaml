# An example of what `muster init` writes for the agent of a RabbitMQ node. muster.example.yaml has every setting.
#
# It lists no queues: Muster manages every quorum queue.

cluster:
  name: rabbitmq                    # the same on every node
  voters: [mq1, mq2, mq3]           # a majority of these elects the coordinator; the same on every node
  expected_members: 3               # the first plan waits for this many members

node:
  name: mq1                         # unique in the cluster
  bind: 0.0.0.0:7946
  advertise: 192.0.2.11:7946        # where the other agents reach this one
  seeds: [mq2.example:7946, mq3.example:7946]
  domain: [rack-a]                  # the replicas of a queue go to different racks
  state_directory: /var/lib/muster

security:
  keyring: keyring.json

api:
  socket: /run/muster/api.sock

placement:
  act: on-events                    # repairs are automatic; rebalancing waits for `muster plan approve`
  balance: load                     # balances disk usage and write throughput
  recover_after: 15m                # a node that returns within this time keeps its replicas

driver:
  kind: rabbitmq
  # rabbitmq: {node: rabbit@mq1}    # as rabbitmqctl names it; default: rabbit@ and the host's short name
