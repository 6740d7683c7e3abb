# The topics that Muster creates on a broker that was written for it. Kafka, RabbitMQ and NATS need this file only for constraints.
topics:
  - name: orders
    partitions: 16
    replication_factor: 3
  - name: payments
    partitions: 8
    replication_factor: 3
    # Which nodes may hold the replicas. Impossible constraints are refused; `muster partitions explain` prints the reason.
    # constraints:
    #   within: [{domain: [eu-a]}, b7]  # only these nodes, and those in these failure domains
    #   exclude: [b2]                   # none of these nodes
    #   pin: [b1]                       # always this node, as long as it can hold a replica
    #   exclude_leader: [b3]            # this node leads no partition, as long as another one can
  # To constrain topics that already exist in the broker (see `placement.manage`), match them with a pattern:
  # - pattern: audit.*
  #   constraints: {within: [{domain: [eu-a]}]}
