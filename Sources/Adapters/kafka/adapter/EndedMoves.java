package muster.kafka;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Corrects the descriptions of partitions whose reassignments have just ended, for a poll that has no earlier one to compare with.
 *
 * <p>The controller lists the reassignments, and any broker describes the partitions. A description from before the end has the old and
 * the new replicas, and a new one outside the ISR. Without its reassignment, that looks like an under-replicated partition with a higher
 * replication factor.
 */
final class EndedMoves {
    private static final int PAUSE_MILLISECONDS = 250;

    private EndedMoves() {}

    /**
     * Reads the under-replicated partitions that are not being reassigned again, for as long as a broker's metadata may be late.
     *
     * @param moving the reassignments, which were read after the partitions. It keeps those that end meanwhile, to match their descriptions.
     * @param reader reads them again; null if that fails.
     */
    static void settle(
        Admin admin, Map<TopicPartition, TopicPartitionInfo> partitions, Set<Integer> responsive,
        Map<TopicPartition, PartitionReassignment> moving, Callable<Map<TopicPartition, PartitionReassignment>> reader
    ) throws Exception {
        Set<TopicPartition> suspects = new HashSet<>();
        partitions.forEach((partition, info) -> {
            if (isUnderReplicated(info) && !moving.containsKey(partition)) suspects.add(partition);
        });
        for (long began = System.nanoTime(); !suspects.isEmpty();) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLISECONDS);
            long waited = System.nanoTime() - began;
            Map<TopicPartition, TopicPartitionInfo> described =
                Looks.partitions(admin, suspects.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
            // A topic may have been deleted.
            suspects.retainAll(described.keySet());
            suspects.forEach(partition -> partitions.put(partition, described.get(partition)));
            // Another reassignment may have begun, and the new descriptions may show it.
            Map<TopicPartition, PartitionReassignment> now = reader.call();
            if (now == null) return;
            suspects.stream().filter(now::containsKey).forEach(partition -> moving.put(partition, now.get(partition)));
            if (waited > Group.LONGEST_METADATA_LAG) return;
            suspects.removeIf(partition -> now.containsKey(partition) || !isUnderReplicated(partitions.get(partition)));
            if (waited > Group.METADATA_LAG) retainContradicted(admin, suspects, partitions, responsive);
        }
    }

    private static boolean isUnderReplicated(TopicPartitionInfo info) { return info.isr().size() < info.replicas().size(); }

    /** Keeps the partitions that list a broker which has no such log, and no failed disk. That broker has heard of a later state. */
    private static void retainContradicted(
        Admin admin, Set<TopicPartition> suspects, Map<TopicPartition, TopicPartitionInfo> partitions, Set<Integer> responsive
    ) throws InterruptedException {
        Set<Integer> asked = new HashSet<>();
        suspects.forEach(partition -> asked.addAll(Looks.numbers(partitions.get(partition).replicas())));
        asked.retainAll(responsive);
        Set<TopicPartition> contradicted = new HashSet<>();
        Looks.timely(admin.describeLogDirs(asked).descriptions()).forEach((broker, directories) -> {
            if (directories.values().stream().anyMatch(directory -> directory.error() != null)) return;
            Map<TopicPartition, ReplicaInfo> logs = Disks.replicas(directories);
            for (TopicPartition partition : suspects) {
                if (!logs.containsKey(partition) && Looks.numbers(partitions.get(partition).replicas()).contains(broker)) {
                    contradicted.add(partition);
                }
            }
        });
        suspects.retainAll(contradicted);
    }
}
