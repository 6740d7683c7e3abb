package org.apache.kafka.clients.admin;

import java.util.Set;
import org.apache.kafka.common.KafkaFuture;

/** The topics of a cluster. */
public class ListTopicsResult {
    private final KafkaFuture<Set<String>> names;

    ListTopicsResult(KafkaFuture<Set<String>> names) { this.names = names; }

    public KafkaFuture<Set<String>> names() { return names; }
}
