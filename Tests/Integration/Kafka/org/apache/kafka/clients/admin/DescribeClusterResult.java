package org.apache.kafka.clients.admin;

import java.util.Collection;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/** The brokers of a cluster. */
public class DescribeClusterResult {
    private final KafkaFuture<Collection<Node>> nodes;

    DescribeClusterResult(KafkaFuture<Collection<Node>> nodes) { this.nodes = nodes; }

    public KafkaFuture<Collection<Node>> nodes() { return nodes; }
}
