package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;

/** What brokers have on their disks. */
public class DescribeLogDirsResult {
    private final Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> descriptions;

    DescribeLogDirsResult(Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> descriptions) { this.descriptions = descriptions; }

    public Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> descriptions() { return descriptions; }
}
