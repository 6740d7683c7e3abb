package muster.kafka;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Finds replicas that are still in the ISR, but have stopped replicating. A fresh poll must not count them.
 *
 * <p>Kafka keeps a hung broker in the ISR until its session expires, and a stalled follower for up to 1.5 times
 * `replica.lag.time.max.ms`. It shows clients no follower's offset. Log sizes prove nothing either: each replica deletes segments by
 * itself, and a follower may have received a record without acknowledging it. So while the leader has an uncommitted record, only the
 * followers whose logs grow count as in sync.
 *
 * <p>The ISR itself comes from any broker that the client knows. One that is cut off from the controller still responds, with the
 * metadata that it last had.
 */
final class ReplicaProbe {
    /** The result for a poll that trusts the ISR. */
    static final ReplicaProbe NONE = new ReplicaProbe();

    /** How long a record may stay uncommitted. It normally takes milliseconds. */
    private static final long STALL_MILLISECONDS = 1000;
    /** A partition without a record of this age is idle. */
    private static final long IDLE_MILLISECONDS = TimeUnit.MINUTES.toMillis(10);
    /** What Kafka lists as the offset of a record that does not exist, or is beyond the high watermark. */
    private static final long NO_OFFSET = -1;

    private final Set<Integer> unresponsive = new HashSet<>();
    /** The brokers that may have described the partitions. */
    private final Set<Integer> sources = new HashSet<>();
    /** The bytes that stalled followers lack, by partition and broker. */
    private final Map<TopicPartition, Map<Integer, Long>> lags = new HashMap<>();
    /** The logs of the brokers that have responded. */
    private Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = Map.of();

    private ReplicaProbe() {}

    /** Asks all brokers for their logs. */
    ReplicaProbe(Admin admin, Set<Integer> brokers) throws InterruptedException {
        sources.addAll(brokers);
        logs = readLogs(admin, brokers);
        noteSources(admin);
    }

    /** The client keeps its own list, which may still have a broker that the others have dropped. */
    private void noteSources(Admin admin) { sources.addAll(Looks.numbers(AdvertisedAddresses.known(admin))); }

    /**
     * Removes the brokers with stale metadata from `alive`. Call it after the partitions were read, and then the quorum.
     *
     * @return what is unseen, if such a broker may have described the partitions.
     */
    Optional<String> excludeStale(Admin admin, Controllers controllers, Set<Integer> alive) {
        if (controllers.hasLostLeader()) return Optional.of(Controllers.SILENT);
        sources.addAll(alive);
        noteSources(admin);
        Set<Integer> stale = new TreeSet<>(sources);
        stale.removeIf(broker -> unresponsive.contains(broker) || !controllers.isStale(broker));
        alive.removeAll(stale);
        return stale.stream().findFirst().map(broker -> "the current ISRs, because broker " + broker + " is not following the controller");
    }

    /** The brokers that Kafka lists as alive, and that have not responded. */
    Set<Integer> unresponsive() { return unresponsive; }

    /** The lag of a replica in the ISR: 0 unless it has stalled. */
    long lag(TopicPartition partition, int replica) { return lags.getOrDefault(partition, Map.of()).getOrDefault(replica, 0L); }

    /**
     * Takes a second if any partition has an uncommitted record. Returns whether it has checked any partition.
     *
     * @param own the brokers whose stop is in question.
     */
    boolean findStalls(Admin admin, Set<Integer> own, Map<TopicPartition, TopicPartitionInfo> partitions) throws InterruptedException {
        noteSources(admin);
        Set<TopicPartition> suspects = active(admin, own, partitions);
        if (suspects.isEmpty()) {
            logs = Map.of();
            return false;
        }
        retainUncommitted(admin, suspects);
        if (!suspects.isEmpty()) TimeUnit.MILLISECONDS.sleep(STALL_MILLISECONDS);
        retainUncommitted(admin, suspects);
        Map<Integer, Map<TopicPartition, ReplicaInfo>> before = logs;
        logs = Map.of();
        if (suspects.isEmpty()) return true;
        before.values().forEach(each -> each.keySet().retainAll(suspects));
        // The sizes come last, so that a follower has had time to fetch what the leader has just reported.
        Map<Integer, Map<TopicPartition, ReplicaInfo>> after = readLogs(admin, before.keySet());
        for (TopicPartition partition : suspects) {
            int leader = partitions.get(partition).leader().id();
            for (int follower : Looks.numbers(partitions.get(partition).isr())) {
                long size = size(after, follower, partition);
                if (follower == leader || size != size(before, follower, partition)) continue;
                long lag = Math.max(1, size(after, leader, partition) - size);
                lags.computeIfAbsent(partition, each -> new HashMap<>()).put(follower, lag);
            }
        }
        return true;
    }

    /**
     * The partitions whose replicas differ in size, and those of some brokers that have recent records. Finding the newest record
     * of an idle partition would make its leader read from disk.
     */
    private Set<TopicPartition> active(Admin admin, Set<Integer> own, Map<TopicPartition, TopicPartitionInfo> partitions)
        throws InterruptedException {
        Set<TopicPartition> active = new HashSet<>(), local = new HashSet<>();
        partitions.forEach((partition, info) -> {
            List<Integer> isr = Looks.numbers(info.isr());
            if (!Looks.hasLeader(info) || isr.size() < 2 || !Collections.disjoint(isr, unresponsive)) return;
            long leader = size(logs, info.leader().id(), partition);
            // An empty log has no newest record, which Kafka reports like an uncommitted one.
            if (leader == 0) return;
            if (isr.stream().anyMatch(replica -> size(logs, replica, partition) != leader)) active.add(partition);
            else if (!Collections.disjoint(isr, own)) local.add(partition);
        });
        OffsetSpec recent = OffsetSpec.forTimestamp(System.currentTimeMillis() - IDLE_MILLISECONDS);
        Offsets.read(admin, local, recent, Looks.deadline(Looks.PATIENCE_SECONDS)).forEach((partition, offset) -> {
            if (offset != NO_OFFSET) active.add(partition);
        });
        return active;
    }

    /** Keeps the partitions whose record with the latest timestamp is not committed. */
    private static void retainUncommitted(Admin admin, Set<TopicPartition> partitions) throws InterruptedException {
        Map<TopicPartition, Long> newest = Offsets.read(admin, partitions, OffsetSpec.maxTimestamp(), Looks.deadline(1));
        partitions.removeIf(partition -> newest.getOrDefault(partition, 0L) != NO_OFFSET);
    }

    private Map<Integer, Map<TopicPartition, ReplicaInfo>> readLogs(Admin admin, Set<Integer> brokers) throws InterruptedException {
        Map<Integer, Map<TopicPartition, ReplicaInfo>> found = new HashMap<>();
        long deadline = System.nanoTime() + Disks.PATIENCE;
        for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> response :
            admin.describeLogDirs(brokers).descriptions().entrySet()) {
            try {
                found.put(response.getKey(), Disks.replicas(response.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)));
            } catch (ExecutionException | TimeoutException problem) {
                unresponsive.add(response.getKey());
            }
        }
        return found;
    }

    /** 0 if the broker has not listed the log. */
    private static long size(Map<Integer, Map<TopicPartition, ReplicaInfo>> logs, int broker, TopicPartition partition) {
        ReplicaInfo log = logs.getOrDefault(broker, Map.of()).get(partition);
        return log == null ? 0 : log.size();
    }
}
