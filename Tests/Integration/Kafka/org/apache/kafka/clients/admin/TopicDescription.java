package org.apache.kafka.clients.admin;

import java.util.List;
import org.apache.kafka.common.TopicPartitionInfo;

/** What a topic is like. */
public class TopicDescription {
    private final List<TopicPartitionInfo> partitions;

    TopicDescription(List<TopicPartitionInfo> partitions) { this.partitions = partitions; }

    public List<TopicPartitionInfo> partitions() { return partitions; }
}
