package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Whether reassignments have begun. */
public class AlterPartitionReassignmentsResult {
    private final Map<TopicPartition, KafkaFuture<Void>> values;

    AlterPartitionReassignmentsResult(Map<TopicPartition, KafkaFuture<Void>> values) { this.values = values; }

    public Map<TopicPartition, KafkaFuture<Void>> values() { return values; }
}
