package muster.kafka;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Turns a rate into the value for Kafka's throttle that makes copies flow evenly.
 *
 * <p>Kafka limits the mean of the last ten to eleven seconds. After a pause it sends the bytes of all these seconds at once, and repeats
 * that burst whenever it leaves the window. So the value permits what was sent within the window, and what a token bucket holds.
 */
final class Allowance {
    private static final long WINDOW_SECONDS = 10;
    /** The largest credit, and the largest debt. */
    private static final long LONGEST_SECONDS = 3;
    /**
     * How much of the replicas that the last look did not measure counts as sent, in seconds of the rate. A new copy cannot have got more.
     * The rest was there before, as after a restart or a change of the leader or the ISR, and Kafka's window does not hold it.
     */
    private static final long UNMEASURED_SECONDS = 2;

    /** The sizes of the throttled partitions at the last look, by broker. */
    private Map<Integer, Map<TopicPartition, Long>> sizes = Map.of();
    /** The copies that were under way then, by their receivers. */
    private final Map<Integer, Set<TopicPartition>> lacking = new HashMap<>();
    /** When some bytes were found to be sent, and how many. */
    private final Deque<long[]> sent = new ArrayDeque<>();

    /** The bucket, in seconds of the rate. It holds one second, or a few if looks take long. Negative: too much was sent. */
    private double credit = 1;
    /** All bytes that throttled copies have gained, and that were written to their partitions. */
    private long allCopied, allWritten;

    /** The value if nothing was sent lately. */
    static long first(long rate) { return rate / WINDOW_SECONDS; }

    /** The value now. One that is nearly the rate is the rate, so that it need not be written again and again. */
    long value(long rate) {
        long now = System.nanoTime();
        sent.removeIf(each -> now - each[0] >= TimeUnit.SECONDS.toNanos(WINDOW_SECONDS + 1));
        long bytes = sent.stream().mapToLong(each -> each[1]).sum(), value = first((long) (rate * credit) + bytes);
        // While the window holds the bytes of a higher rate, the present one would stop the copies altogether.
        return value > rate - rate / 32 && bytes <= rate * (WINDOW_SECONDS + 2) ? rate : value;
    }

    /** Measures what the own broker has sent under a throttle, which may be null. Kafka counts the bytes for followers in sync, too. */
    void read(Admin admin, int own, Throttle throttle, Map<TopicPartition, TopicPartitionInfo> partitions, Set<Integer> alive)
        throws InterruptedException {
        Set<TopicPartition> throttled = throttle == null ? Set.of() : throttle.partitions;
        if (throttled.isEmpty() && lacking.isEmpty()) {
            sizes = Map.of();
            credit = 1;
            return;
        }
        Map<Integer, Set<TopicPartition>> watched = new HashMap<>(Map.of(own, new HashSet<>(throttled)));
        // A copy that has ended since the last look has sent its rest.
        lacking.forEach((broker, copies) -> watched.putIfAbsent(broker, new HashSet<>(copies)));
        lacking.clear();
        for (TopicPartition partition : throttled) {
            if (!partitions.containsKey(partition)) continue;
            for (int broker : copiers(partitions.get(partition))) {
                watched.computeIfAbsent(broker, each -> new HashSet<>()).add(partition);
                lacking.computeIfAbsent(broker, each -> new HashSet<>()).add(partition);
            }
        }
        watched.keySet().retainAll(alive);
        Map<Integer, Map<TopicPartition, Long>> found = new HashMap<>();
        long bytes = 0, copied = 0, written = 0, unmeasured = 0, deadline = Looks.deadline(1);
        for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> answer :
            admin.describeLogDirs(watched.keySet()).descriptions().entrySet()) {
            int broker = answer.getKey();
            Map<TopicPartition, Long> before = sizes.getOrDefault(broker, Map.of()), now = new HashMap<>();
            try {
                Map<TopicPartition, ReplicaInfo> logs =
                    Disks.replicas(answer.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
                for (TopicPartition partition : watched.get(broker)) {
                    TopicPartitionInfo info = partitions.get(partition);
                    if (info == null || !logs.containsKey(partition)) continue;
                    long size = logs.get(partition).size();
                    long growth = Math.max(0, size - before.getOrDefault(partition, size));
                    if (broker != own && !before.containsKey(partition)) unmeasured += size;
                    bytes += broker == own ? growth * (info.isr().size() - 1) : growth;
                    if (broker == own) written += growth;
                    else copied += growth;
                    now.put(partition, size);
                }
                found.put(broker, now);
            } catch (ExecutionException | TimeoutException problem) {
                found.put(broker, before);
            }
        }
        unmeasured = throttle == null ? 0 : Math.min(unmeasured, UNMEASURED_SECONDS * throttle.rate);
        bytes += unmeasured;
        copied += unmeasured;
        double pause = sizes.isEmpty() || sent.isEmpty() ? 1 : (System.nanoTime() - sent.getLast()[0]) / 1e9;
        double most = Math.max(1, Math.min(LONGEST_SECONDS, Math.floor(pause * 1.5)));
        if (throttle != null) credit = Math.max(-LONGEST_SECONDS, Math.min(most, credit + pause - (double) bytes / throttle.rate));
        allCopied += copied;
        allWritten += written;
        sizes = found;
        sent.add(new long[] {System.nanoTime(), bytes});
    }

    /** The `flow` of a look, from which the agent decides on pauses. */
    Map<String, Object> flow() { return Json.object("copied", allCopied, "written", allWritten); }

    private static List<Integer> copiers(TopicPartitionInfo info) {
        List<Integer> copiers = new ArrayList<>(Looks.numbers(info.replicas()));
        copiers.removeAll(Looks.numbers(info.isr()));
        return copiers;
    }
}
