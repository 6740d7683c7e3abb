package muster.kafka;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import muster.kafka.ThrottleSettings.Entry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Keeps Muster's throttles on all brokers, for a command that runs without agents.
 *
 * <p>The command may be killed at any moment. So a broker gets the plain rate, and no {@link Allowance}, which may be next to nothing.
 */
final class ClusterThrottles {
    private final ThrottleSettings settings;
    /** The entries that this command has set, or has taken over from a killed one. */
    private final Set<Entry> own = new HashSet<>();
    /** The brokers and topics that it has changed. */
    private final Set<ConfigResource> changed = new HashSet<>();

    ClusterThrottles(ThrottleSettings settings) { this.settings = settings; }

    void adoptAll() { own.addAll(settings.entries()); }

    /** One of Muster's entries that this command has not set; null if there is none. */
    Entry stranger() { return settings.entries().stream().filter(entry -> !own.contains(entry)).findAny().orElse(null); }

    /**
     * Sets the throttles that are asked for, and removes those that serve no reassignment.
     *
     * @param isFinal whether to read back all that it has ever changed.
     * @return the brokers and topics that it has changed now, or could not read.
     */
    Set<ConfigResource> keep(Admin admin, Map<Integer, Throttle> wishes, Set<TopicPartition> moving, Set<Integer> alive, boolean isFinal)
        throws InterruptedException, ExecutionException {
        Set<ConfigResource> due = isFinal ? new HashSet<>(changed) : new HashSet<>();
        wishes.forEach((broker, wish) -> due.addAll(wish.resources(broker)));
        settings.entries().forEach(entry -> due.add(ThrottleSettings.topic(entry.partition.topic())));
        settings.rates().keySet().forEach(broker -> due.add(ThrottleSettings.broker(broker)));
        // Only a broker itself answers for its configs.
        due.removeIf(each -> each.type() == ConfigResource.Type.BROKER && !alive.contains(Integer.valueOf(each.name())));
        Set<ConfigResource> known = settings.read(admin, due);

        ThrottleSettings.Edits edits = new ThrottleSettings.Edits();
        Set<Entry> present = settings.entries(), needed = new HashSet<>();
        present.retainAll(own);
        wishes.forEach((broker, wish) -> {
            if (settings.foreign(broker) != null || !known.contains(ThrottleSettings.broker(broker))) return;
            needed.addAll(wish.entries(broker));
            long rate = ThrottleSettings.marked(wish.rate);
            if (settings.rates().getOrDefault(broker, 0L) != rate) edits.setRate(broker, rate);
        });
        own.addAll(needed);
        edits.change(needed.stream().filter(entry -> !present.contains(entry)).collect(Collectors.toList()), AlterConfigOp.OpType.APPEND);
        present.stream().filter(entry -> moving.contains(entry.partition) && settings.foreign(entry.broker) == null).forEach(needed::add);
        present.removeAll(needed);
        remove(present, needed, edits);
        Throwable refusal = edits.send(admin, known);
        changed.addAll(edits.resources());
        if (refusal != null) throw new ExecutionException(refusal);
        due.removeAll(known);
        due.addAll(edits.resources());
        return due;
    }

    private void remove(Set<Entry> idle, Set<Entry> needed, ThrottleSettings.Edits edits) {
        Set<Entry> staying = settings.entries();
        staying.removeAll(idle);
        staying.addAll(needed);
        Set<String> busy = staying.stream().map(entry -> entry.partition.topic()).collect(Collectors.toSet());
        // Kafka would keep an empty list, of which a later command could not tell that it is Muster's.
        idle.stream().map(entry -> entry.partition.topic()).distinct()
            .filter(topic -> !busy.contains(topic) && settings.foreignEntries(topic).isEmpty()).forEach(edits::removeList);
        edits.change(idle, AlterConfigOp.OpType.SUBTRACT);
        Set<Integer> senders = staying.stream().map(entry -> entry.broker).collect(Collectors.toSet());
        settings.rates().keySet().stream().filter(broker -> !senders.contains(broker)).forEach(edits::removeRate);
    }
}
