package org.apache.kafka.common;

/** The name of a partition. */
public final class TopicPartition {
    private final String topic;
    private final int partition;

    public TopicPartition(String topic, int partition) {
        this.topic = topic;
        this.partition = partition;
    }

    public String topic() { return topic; }
    public int partition() { return partition; }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicPartition && toString().equals(other.toString());
    }

    @Override
    public int hashCode() { return toString().hashCode(); }

    @Override
    public String toString() { return topic + "-" + partition; }
}
