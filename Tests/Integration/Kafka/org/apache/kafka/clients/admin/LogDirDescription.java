package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** What is on a disk. */
public class LogDirDescription {
    private final Map<TopicPartition, ReplicaInfo> replicaInfos;

    LogDirDescription(Map<TopicPartition, ReplicaInfo> replicaInfos) { this.replicaInfos = replicaInfos; }

    public Map<TopicPartition, ReplicaInfo> replicaInfos() { return replicaInfos; }
}
