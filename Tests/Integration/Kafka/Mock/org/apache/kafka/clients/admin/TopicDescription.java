package org.apache.kafka.clients.admin;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;

/** What a topic is like. */
public class TopicDescription {
    private final List<TopicPartitionInfo> partitions;
    private final Set<AclOperation> rights;

    TopicDescription(List<TopicPartitionInfo> partitions, Set<AclOperation> rights) {
        this.partitions = partitions;
        this.rights = rights;
    }

    public List<TopicPartitionInfo> partitions() { return partitions; }
    public Set<AclOperation> authorizedOperations() { return rights; }
}
