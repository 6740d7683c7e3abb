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
    private final Map<TopicPartition, Sample> samples = new HashMap<>();
    private final Map<TopicPartition, Long> written = new HashMap<>();
    private long last = System.nanoTime() - 2 * Disks.GOOD_FOR;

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
        if (!disks.areNew() || disks.renewed() - last < Disks.GOOD_FOR) return;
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
            Sample before = samples.put(partition, sample);
            if (before != null) written.merge(partition, sample.since(before), Long::sum);
        });
    }

    /** Null before the first sample: a counter that stood still until then would show a busy partition as idle. */
    Long written(TopicPartition partition) { return samples.containsKey(partition) ? written.getOrDefault(partition, 0L) : null; }
}
