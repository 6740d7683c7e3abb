package muster.kafka;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Asks leaders where their logs begin or end. */
final class Offsets {
    private Offsets() {}

    /** Leaves out the partitions whose leaders have not answered by the deadline. */
    static Map<TopicPartition, Long> read(Admin admin, Collection<TopicPartition> partitions, OffsetSpec which, long deadline)
        throws InterruptedException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (partitions.isEmpty()) return offsets;
        Map<TopicPartition, OffsetSpec> questions = new HashMap<>();
        partitions.forEach(partition -> questions.put(partition, which));
        ListOffsetsResult answers = admin.listOffsets(questions);
        for (TopicPartition partition : partitions) {
            try {
                offsets.put(partition, answers.partitionResult(partition).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS).offset());
            } catch (ExecutionException | TimeoutException problem) {
                // The figure of this partition is missing then.
            }
        }
        return offsets;
    }

    /** The bytes of some messages, if they are as large as those in a log on average. */
    static long bytes(long messages, long first, long end, long size) {
        return messages <= 0 || end <= first ? 0 : Math.round((double) messages * size / (end - first));
    }
}
