package muster.kafka;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/** What changes need to know from earlier polls, which run on another thread. */
final class PollMemory {
    private String unsafeMoves;
    private final Map<TopicPartition, Integer> originalCounts = new HashMap<>();

    /** Why no replica may move; null if nothing is known against it. */
    synchronized String unsafeMoves() { return unsafeMoves; }

    synchronized void noteUnsafeMoves(String reason) { unsafeMoves = reason; }

    /** Notes all running reassignments. */
    synchronized void note(Map<TopicPartition, PartitionReassignment> moving) {
        originalCounts.keySet().retainAll(moving.keySet());
        moving.forEach((partition, change) -> originalCounts.putIfAbsent(
            partition, change.replicas().size() - change.addingReplicas().size()));
    }

    /**
     * How many replicas a partition had before its reassignment. Kafka forgets that if a list with a further broker replaces the
     * reassignment: it then counts the earlier receivers as original replicas.
     */
    synchronized int originalCount(TopicPartition partition) { return originalCounts.getOrDefault(partition, Integer.MAX_VALUE); }
}
