package org.apache.kafka.clients.admin;

import org.apache.kafka.common.KafkaFuture;

/** What the controllers' leader answers. */
public class DescribeMetadataQuorumResult {
    private final KafkaFuture<QuorumInfo> quorum;

    DescribeMetadataQuorumResult(KafkaFuture<QuorumInfo> quorum) { this.quorum = quorum; }

    public KafkaFuture<QuorumInfo> quorumInfo() { return quorum; }
}
