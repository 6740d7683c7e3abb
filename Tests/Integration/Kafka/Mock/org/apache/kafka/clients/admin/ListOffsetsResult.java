package org.apache.kafka.clients.admin;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Offsets of logs. */
public class ListOffsetsResult {
    /** The offset of one log. */
    public static class ListOffsetsResultInfo {
        private final long offset;

        ListOffsetsResultInfo(long offset) { this.offset = offset; }

        public long offset() { return offset; }
    }

    private final Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> results;

    ListOffsetsResult(Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> results) { this.results = results; }

    public KafkaFuture<ListOffsetsResultInfo> partitionResult(TopicPartition partition) { return results.get(partition); }
}
