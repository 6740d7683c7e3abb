package muster.kafka;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The versions of the brokers, as far as they change the adapter's behavior. The client library on this host may have any other one.
 *
 * <p>Kafka does not report its version to clients. But a broker lists every setting that it knows, also with ZooKeeper.
 */
final class Versions {
    /** From the oldest to the newest. */
    enum Range {
        /** A throttle can keep such a broker from starting. */
        BEFORE_3_3("3.2 or earlier"),
        BEFORE_3_7("3.3 to 3.6"),
        /** Such a broker caps `min.insync.replicas` at the number of replicas. */
        SINCE_3_7("3.7 or later");

        final String title;

        Range(String title) { this.title = title; }
    }

    private final Map<Integer, Range> brokers = new HashMap<>();
    /** Whether the last topic had a setting of Kafka 3.8. This serves a user who may not read the settings of brokers. */
    private boolean hasRecentTopics;
    private Optional<Range> oldest = Optional.empty();

    /** Notes the settings of a broker or a topic. */
    void take(ConfigResource resource, Config settings) {
        if (resource.type() == ConfigResource.Type.BROKER) brokers.put(Integer.valueOf(resource.name()), range(settings));
        else hasRecentTopics = settings.get("compression.gzip.level") != null;
        update();
    }

    private static Range range(Config broker) {
        if (broker.get("telemetry.max.bytes") != null) return Range.SINCE_3_7;
        return broker.get("metadata.max.idle.interval.ms") != null ? Range.BEFORE_3_7 : Range.BEFORE_3_3;
    }

    static boolean isAtLeast42(Config broker) { return broker.get("group.streams.initial.rebalance.delay.ms") != null; }

    /** Why moves between a broker's disks are unsafe; null if they are safe. `broker` is null if its settings are unknown. */
    static String diskRisk(Config broker) {
        String risk = "before Kafka 4.0.2 and 4.1.2, finishing a move between disks can take a disk offline (KAFKA-19571)";
        if (broker == null) return "the broker's version is unknown, and " + risk;
        if (isAtLeast42(broker)) return null;
        // Kafka 4.0 introduced this setting.
        if (broker.get("add.partitions.to.txn.retry.backoff.ms") == null) return "the broker runs Kafka 3, and " + risk;
        return "the broker runs Kafka 4.0 or 4.1 and does not report its patch version; " + risk;
    }

    /** Forgets a stopped broker once it holds no replicas. Until then it may start again with its old version. */
    void retain(Set<Integer> alive, Collection<TopicPartitionInfo> partitions) {
        boolean hasRemoved = brokers.keySet().removeIf(broker -> !alive.contains(broker)
            && partitions.stream().noneMatch(partition -> Looks.numbers(partition.replicas()).contains(broker)));
        if (hasRemoved) update();
    }

    private void update() {
        if (!brokers.isEmpty()) oldest = Optional.of(Collections.min(brokers.values()));
        else oldest = hasRecentTopics ? Optional.of(Range.SINCE_3_7) : Optional.empty();
    }

    /** The version of the oldest broker; empty if it is unknown. */
    Optional<Range> oldest() { return oldest; }

    boolean capMinimums() { return oldest.orElse(null) == Range.SINCE_3_7; }

    /** Why the brokers' versions allow no move; null if they do, or are unknown. */
    String unsafeMoves() {
        if (oldest.orElse(null) != Range.BEFORE_3_3) return null;
        return "Kafka before 3.3 reports no free space, and a throttle can keep it from starting; upgrade all brokers to 3.3 or later";
    }

    /** Why the brokers' versions allow no throttle; null if they allow one. */
    String throttleObstacle() {
        return brokers.isEmpty() ? "no broker has reported its settings, so their version is unknown" : unsafeMoves();
    }
}
