package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** The settings of topics and brokers. */
public class DescribeConfigsResult {
    private final Map<ConfigResource, KafkaFuture<Config>> values;

    DescribeConfigsResult(Map<ConfigResource, KafkaFuture<Config>> values) { this.values = values; }

    public Map<ConfigResource, KafkaFuture<Config>> values() { return values; }
}
