package muster.kafka;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The throttle that the writes to some partitions call for, measured as the growth of one broker's logs.
 *
 * <p>Any value stays if Muster is killed, and then limits each follower that leaves the ISR. This one covers the followers in sync, and
 * twice the writes, so that a follower catches up in as much time as it was away.
 */
final class Demand {
    private static final int WINDOW_SECONDS = 11;

    /** The bytes that were called for between two polls, and the seconds between them. */
    private final Deque<Cached<double[]>> samples = new ArrayDeque<>();
    private Map<TopicPartition, Long> sizes = Map.of();
    private long last;

    /** Notes the present sizes of the logs. */
    void note(Map<TopicPartition, Long> now, Map<TopicPartition, TopicPartitionInfo> partitions) {
        double bytes = 0;
        for (Map.Entry<TopicPartition, Long> log : now.entrySet()) {
            TopicPartitionInfo info = partitions.get(log.getKey());
            long growth = Math.max(0, log.getValue() - sizes.getOrDefault(log.getKey(), log.getValue()));
            if (info != null) bytes += (double) growth * (info.isr().size() + 1);
        }
        samples.removeIf(Cached::hasExpired);
        if (!sizes.isEmpty()) samples.add(new Cached<>(new double[] {bytes, (Clock.now() - last) / 1e9}, WINDOW_SECONDS));
        sizes = now;
        last = Clock.now();
    }

    long bytesPerSecond() {
        double seconds = samples.stream().mapToDouble(each -> each.value[1]).sum();
        return (long) (samples.stream().mapToDouble(each -> each.value[0]).sum() / Math.max(0.5, seconds));
    }
}
