package org.apache.kafka.clients.admin;

/** How the directories of single replicas are asked for. */
public class DescribeReplicaLogDirsOptions extends AbstractOptions<DescribeReplicaLogDirsOptions> {}
