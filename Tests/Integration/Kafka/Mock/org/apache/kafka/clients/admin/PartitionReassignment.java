package org.apache.kafka.clients.admin;

import java.util.List;

/** A reassignment under way. */
public class PartitionReassignment {
    private final List<Integer> replicas;
    private final List<Integer> addingReplicas;
    private final List<Integer> removingReplicas;

    PartitionReassignment(List<Integer> replicas, List<Integer> addingReplicas, List<Integer> removingReplicas) {
        this.replicas = replicas;
        this.addingReplicas = addingReplicas;
        this.removingReplicas = removingReplicas;
    }

    public List<Integer> replicas() { return replicas; }
    public List<Integer> addingReplicas() { return addingReplicas; }
    public List<Integer> removingReplicas() { return removingReplicas; }
}
