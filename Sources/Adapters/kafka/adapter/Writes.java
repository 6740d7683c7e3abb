package muster.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Counts the bytes that are written to the partitions of which the own broker holds a replica in sync. */
final class Writes {
    /** How long a counter is shown while its leader does not answer. The agent takes one that stands still for idle. */
    private static final int GRACE_SECONDS = 80;

    private final Map<TopicPartition, Cached<Sample>> samples = new HashMap<>();
    private final Map<TopicPartition, Long> written = new HashMap<>();
    private long last = Clock.now() - 2 * Disks.GOOD_FOR;

    private static final class Sample {
        final long first, end, size;

        Sample(long first, long end, long size) {
            this.first = first;
            this.end = end;
            this.size = size;
        }

        /** A log grows by exactly what is written, unless retention or compaction has removed something. */
        long since(Sample before) {
            if (end <= before.end) return 0;
            return first == before.first && size > before.size ? size - before.size : Offsets.bytes(end - before.end, first, end, size);
        }
    }

    /** Call it after the disks were read. It takes a sample when the sizes are new, but not more often during a copy. */
    void read(Admin admin, int own, Map<TopicPartition, TopicPartitionInfo> partitions, Disks disks) throws InterruptedException {
        if (disks.renewed() - last < Disks.GOOD_FOR) return;
        last = disks.renewed();
        Set<TopicPartition> whole = new HashSet<>();
        partitions.forEach((partition, info) -> {
            boolean isWhole = Looks.hasLeader(info) && Looks.numbers(info.isr()).contains(own);
            if (isWhole && disks.size(partition, info) != null) whole.add(partition);
        });
        written.keySet().retainAll(partitions.keySet());
        samples.keySet().retainAll(whole);
        Map<TopicPartition, Long> ends = Offsets.read(admin, whole, OffsetSpec.latest(), Looks.deadline(Looks.PATIENCE_SECONDS));
        Offsets.read(admin, ends.keySet(), OffsetSpec.earliest(), Looks.deadline(Looks.PATIENCE_SECONDS)).forEach((partition, first) -> {
            Sample sample = new Sample(first, ends.get(partition), disks.size(partition, partitions.get(partition)));
            Cached<Sample> before = samples.put(partition, new Cached<>(sample, GRACE_SECONDS));
            if (before != null) written.merge(partition, sample.since(before.value), Long::sum);
        });
    }

    /** Null without a recent sample: a counter that stood still would show a busy partition as idle. */
    Long written(TopicPartition partition) {
        Cached<Sample> sample = samples.get(partition);
        return sample == null || sample.hasExpired() ? null : written.getOrDefault(partition, 0L);
    }
}
