package org.apache.kafka.clients.admin;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/**
 * What Muster's adapter uses of Kafka's client. These declarations stand in for it where there is no Kafka, to compile and to test.
 *
 * <p>Without the lines that end in a comment "since", they stand in for the client of Kafka 3.1.
 */
public interface Admin {
    static Admin create(Properties properties) { return new FileCluster(properties); }

    DescribeClusterResult describeCluster();
    DescribeClusterResult describeCluster(DescribeClusterOptions options);
    DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources);
    DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions options);
    DescribeMetadataQuorumResult describeMetadataQuorum();      // since 3.3
    ListTopicsResult listTopics(ListTopicsOptions options);
    DescribeTopicsResult describeTopics(Collection<String> topics);
    DescribeTopicsResult describeTopics(Collection<String> topics, DescribeTopicsOptions options);
    ListOffsetsResult listOffsets(Map<TopicPartition, OffsetSpec> offsets);
    DescribeLogDirsResult describeLogDirs(Collection<Integer> brokers);
    DescribeReplicaLogDirsResult describeReplicaLogDirs(Collection<TopicPartitionReplica> replicas, DescribeReplicaLogDirsOptions options);
    ListPartitionReassignmentsResult listPartitionReassignments();
    AlterPartitionReassignmentsResult alterPartitionReassignments(Map<TopicPartition, Optional<NewPartitionReassignment>> reassignments);
    AlterConfigsResult incrementalAlterConfigs(Map<ConfigResource, Collection<AlterConfigOp>> changes);
    AlterConfigsResult incrementalAlterConfigs(Map<ConfigResource, Collection<AlterConfigOp>> changes, AlterConfigsOptions options);
    AlterReplicaLogDirsResult alterReplicaLogDirs(Map<TopicPartitionReplica, String> directories, AlterReplicaLogDirsOptions options);
    ElectLeadersResult electLeaders(ElectionType type, Set<TopicPartition> partitions);
    Map<MetricName, ? extends Metric> metrics();
    void close(Duration timeout);
}
