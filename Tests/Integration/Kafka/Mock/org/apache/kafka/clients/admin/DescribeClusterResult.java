package org.apache.kafka.clients.admin;

import java.util.Collection;
import java.util.Set;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;

/** The brokers of a cluster. */
public class DescribeClusterResult {
    private final KafkaFuture<Collection<Node>> nodes;
    private final KafkaFuture<String> id;
    private final KafkaFuture<Set<AclOperation>> operations;

    DescribeClusterResult(KafkaFuture<Collection<Node>> nodes, KafkaFuture<String> id, KafkaFuture<Set<AclOperation>> operations) {
        this.nodes = nodes;
        this.id = id;
        this.operations = operations;
    }

    public KafkaFuture<Collection<Node>> nodes() { return nodes; }
    public KafkaFuture<String> clusterId() { return id; }
    public KafkaFuture<Set<AclOperation>> authorizedOperations() { return operations; }
}
