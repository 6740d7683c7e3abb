package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionReplica;

/** Where some replicas are, and where they are moving. */
public class DescribeReplicaLogDirsResult {
    private final Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> values;

    DescribeReplicaLogDirsResult(Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> values) { this.values = values; }

    public Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> values() { return values; }

    /** A path is null if no working directory has such a log. */
    public static class ReplicaLogDirInfo {
        String current, future;

        ReplicaLogDirInfo() {}

        public String getCurrentReplicaLogDir() { return current; }
        public String getFutureReplicaLogDir() { return future; }
    }
}
