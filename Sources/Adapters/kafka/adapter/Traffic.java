package muster.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Measures for an overview how many bytes a second are written to partitions. Other questions can be asked between its two samples. */
final class Traffic {
    private static final long APART = TimeUnit.SECONDS.toNanos(2);
    private static final int PATIENCE_SECONDS = 4;

    private final Map<TopicPartition, Long> sizes;
    private final Map<TopicPartition, Long> before;
    private final long began;

    /** Takes the first sample of the partitions that have these sizes. */
    Traffic(Admin admin, Map<TopicPartition, Long> sizes) throws InterruptedException {
        this.sizes = sizes;
        before = Offsets.read(admin, sizes.keySet(), OffsetSpec.latest(), Looks.deadline(PATIENCE_SECONDS));
        began = System.nanoTime();
    }

    /** Takes the second sample. Leaves out the partitions whose leaders have not answered. */
    Map<TopicPartition, Long> measure(Admin admin) throws InterruptedException {
        Map<TopicPartition, Long> rates = new HashMap<>();
        if (before.isEmpty()) return rates;
        TimeUnit.NANOSECONDS.sleep(began + APART - System.nanoTime());
        Map<TopicPartition, Long> ends = Offsets.read(admin, before.keySet(), OffsetSpec.latest(), Looks.deadline(PATIENCE_SECONDS));
        double seconds = (System.nanoTime() - began) / 1e9;
        ends.forEach((partition, end) -> {
            if (end <= before.get(partition)) rates.put(partition, 0L);
        });
        ends.keySet().removeAll(rates.keySet());
        Offsets.read(admin, ends.keySet(), OffsetSpec.earliest(), Looks.deadline(PATIENCE_SECONDS)).forEach((partition, first) -> {
            long end = before.get(partition);       // the sizes are of that time
            rates.put(partition, Math.round(Offsets.bytes(ends.get(partition) - end, first, end, sizes.get(partition)) / seconds));
        });
        return rates;
    }
}
