package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** The reassignments under way. */
public class ListPartitionReassignmentsResult {
    private final KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments;

    ListPartitionReassignmentsResult(KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments) {
        this.reassignments = reassignments;
    }

    public KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments() { return reassignments; }
}
