package org.apache.kafka.clients.admin;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** What came of elections. */
public class ElectLeadersResult {
    private final KafkaFuture<Map<TopicPartition, Optional<Throwable>>> partitions;

    ElectLeadersResult(KafkaFuture<Map<TopicPartition, Optional<Throwable>>> partitions) { this.partitions = partitions; }

    public KafkaFuture<Map<TopicPartition, Optional<Throwable>>> partitions() { return partitions; }
}
