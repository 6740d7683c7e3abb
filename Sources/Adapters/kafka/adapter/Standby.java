package muster.kafka;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import muster.kafka.ThrottleSettings.Entry;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The throttle that an agent's broker keeps for the copies that it would send if their leader failed.
 *
 * <p>Kafka's throttle holds only for the broker that it names, and a new leader sends a gigabyte before its agent's next poll.
 */
final class Standby {
    private static final int PEAK_SECONDS = 5;

    /** The large partitions that are being reassigned and that the own broker follows in sync, each with its leader. */
    private Set<Entry> followed = Set.of();
    /** The own entries that serve no copy yet. */
    private Set<Entry> entries = Set.of();
    /** The highest value that their leaders' throttles have had lately, so that a pause does not count. */
    private Cached<Long> peak = new Cached<>(0L, 0);
    private final Demand demand = new Demand();

    void follow(Set<Entry> followed, Disks disks, Map<TopicPartition, TopicPartitionInfo> partitions) {
        this.followed = followed;
        demand.note(followed.stream().collect(Collectors.toMap(each -> each.partition, each -> disks.stored(each.partition))), partitions);
    }

    /** The brokers and topics that have to be read before ``keep``. */
    Set<ConfigResource> resources(int own) {
        Set<ConfigResource> resources = new HashSet<>();
        for (Entry entry : followed) {
            resources.add(ThrottleSettings.topic(entry.partition.topic()));
            resources.add(ThrottleSettings.broker(entry.broker));
        }
        if (!followed.isEmpty() || !entries.isEmpty()) resources.add(ThrottleSettings.broker(own));
        return resources;
    }

    /**
     * Adds what Kafka's settings lack, and returns the entries that are needed.
     *
     * @param sent the own entries of the copies that the broker sends.
     * @param hasWish whether the agent has a rate for these.
     */
    Set<Entry> keep(ThrottleSettings.Edits edits, ThrottleSettings settings, int own, Set<Entry> sent, boolean hasWish) {
        Set<Entry> present = settings.entries(), needed = new HashSet<>();
        Map<Integer, Long> rates = settings.rates();
        long highest = 0;
        for (Entry leader : followed) {
            if (!present.contains(leader) || !rates.containsKey(leader.broker)) continue;
            needed.add(new Entry(leader.partition, own));
            if (!settings.isPaused(leader.broker)) highest = Math.max(highest, rates.get(leader.broker));
        }
        if (highest > 0 && (highest >= peak.value || peak.hasExpired())) peak = new Cached<>(highest, PEAK_SECONDS);
        long value = peak.value;
        boolean hasTakenOver = entries.stream().anyMatch(sent::contains);
        entries = value == 0 ? Set.of() : needed;
        if (!hasWish && hasTakenOver) {
            // No rate may come from the coordinator.
            edits.setRate(own, ThrottleSettings.marked(value));
        } else if (!hasWish && !entries.isEmpty() && sent.stream().noneMatch(present::contains)) {
            long least = Math.min(value, demand.bytesPerSecond());
            long wanted = ThrottleSettings.marked(Math.max(Allowance.first(value), least));
            long found = rates.getOrDefault(own, 0L);
            if (found < Math.max(wanted / 2, Math.min(wanted, least - least / 8)) || found / 2 > wanted) edits.setRate(own, wanted);
        }
        Set<Entry> missing = new HashSet<>(entries);
        missing.removeAll(present);
        edits.change(missing, AlterConfigOp.OpType.APPEND);
        return entries;
    }
}
