package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;

/** What topics are like. */
public class DescribeTopicsResult {
    private final Map<String, KafkaFuture<TopicDescription>> topicNameValues;

    DescribeTopicsResult(Map<String, KafkaFuture<TopicDescription>> topicNameValues) { this.topicNameValues = topicNameValues; }

    public Map<String, KafkaFuture<TopicDescription>> topicNameValues() { return topicNameValues; }
}
