package org.apache.kafka.clients.admin;

import java.util.List;

/** The replicas that a partition should have. */
public class NewPartitionReassignment {
    private final List<Integer> targetReplicas;

    public NewPartitionReassignment(List<Integer> targetReplicas) { this.targetReplicas = targetReplicas; }

    public List<Integer> targetReplicas() { return targetReplicas; }
}
