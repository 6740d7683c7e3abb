package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** Whether the settings of topics and brokers were changed. */
public class AlterConfigsResult {
    private final Map<ConfigResource, KafkaFuture<Void>> values;

    AlterConfigsResult(Map<ConfigResource, KafkaFuture<Void>> values) { this.values = values; }

    public Map<ConfigResource, KafkaFuture<Void>> values() { return values; }
}
