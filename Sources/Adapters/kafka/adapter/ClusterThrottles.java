package muster.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import muster.kafka.ThrottleSettings.Edits;
import muster.kafka.ThrottleSettings.Entry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Keeps Muster's throttles on all brokers, for a command that runs without agents.
 *
 * <p>Each sender has an {@link Allowance}. The followers in sync get a throttle as well, because any of them may lead next.
 */
final class ClusterThrottles {
    /** What the rates are set for. */
    enum Purpose {
        /** The command adjusts them after each poll. */
        RUNNING,
        /** No one will adjust them, so none may be held low. */
        LEAVING,
        /** All that the command has ever changed is read back. */
        RELEASING
    }

    private static final int PROPAGATION_MILLISECONDS = 50;

    private final Overview overview;
    private final ThrottleSettings settings;
    /** The entries that this command has set, or has taken over from a killed one. */
    private final Set<Entry> own = new HashSet<>();
    /** The brokers whose copies were running under the throttle of a killed command. */
    private final Set<Integer> inherited = new HashSet<>();
    /** The brokers and topics that it has changed. */
    private final Set<ConfigResource> changed = new HashSet<>();
    private final Map<Integer, Allowance> allowances = new HashMap<>();
    /** The last value of each broker that would need no adjusting. */
    private final Map<Integer, Long> plain = new HashMap<>();
    /** The brokers that had no rate when the last `keep` gave them one, and those that have failed to report theirs. */
    private final Set<Integer> firstRates = new HashSet<>(), unconfirmed = new HashSet<>();
    private Map<Integer, Throttle> wishes = Map.of();

    ClusterThrottles(Overview overview) {
        this.overview = overview;
        settings = overview.throttles();
    }

    void adoptAll() {
        own.addAll(settings.entries());
        own.stream().filter(this::isSending).forEach(entry -> inherited.add(entry.broker));
    }

    /** One of Muster's entries that this command has not set; null if there is none. */
    Entry stranger() { return settings.entries().stream().filter(entry -> !own.contains(entry)).findAny().orElse(null); }

    /** Whether one of this command's throttles serves a reassignment. */
    boolean areInUse() { return own.stream().anyMatch(entry -> overview.moving().contains(entry.partition)); }

    private boolean isSending(Entry entry) {
        TopicPartitionInfo info = overview.partitions().get(entry.partition);
        return overview.moving().contains(entry.partition) && info != null && Looks.hasLeader(info) && info.leader().id() == entry.broker;
    }

    /** The throttles of the senders, for the next calls of `keep`. */
    void ask(Map<Integer, Throttle> wishes) { this.wishes = wishes; }

    boolean wereSet() { return !plain.isEmpty(); }

    /** Call it after each poll. */
    void measure() throws InterruptedException {
        for (Map.Entry<Integer, Allowance> each : allowances.entrySet()) {
            each.getValue().read(any -> overview.logs(), each.getKey(), wishes.get(each.getKey()), overview.partitions(), overview.alive());
        }
    }

    /**
     * Sets the throttles that are asked for, and removes those that serve no reassignment.
     *
     * @return the brokers and topics that it has changed now, or could not read.
     */
    Set<ConfigResource> keep(Admin admin, Set<Integer> alive, Purpose purpose) throws InterruptedException, ExecutionException {
        if (purpose == Purpose.RELEASING) {
            wishes = Map.of();
            plain.clear();
        }
        Set<TopicPartition> moving = purpose == Purpose.RELEASING ? Set.of() : overview.moving();
        Set<ConfigResource> due = purpose == Purpose.RELEASING ? new HashSet<>(changed) : new HashSet<>();
        Map<Entry, Integer> wanted = wanted();
        wanted.keySet().forEach(entry -> due.add(ThrottleSettings.broker(entry.broker)));
        wanted.keySet().forEach(entry -> due.add(ThrottleSettings.topic(entry.partition.topic())));
        settings.entries().forEach(entry -> due.add(ThrottleSettings.topic(entry.partition.topic())));
        settings.rates().keySet().forEach(broker -> due.add(ThrottleSettings.broker(broker)));
        // Only a broker itself answers for its configs.
        due.removeIf(each -> each.type() == ConfigResource.Type.BROKER && !alive.contains(Integer.valueOf(each.name())));
        Set<ConfigResource> known = settings.read(admin, due);

        Edits edits = new Edits();
        firstRates.clear();
        Set<Entry> present = settings.entries(), needed = new HashSet<>();
        present.retainAll(own);
        wanted.keySet().stream().filter(entry -> mayThrottle(entry.broker, known)).forEach(needed::add);
        own.addAll(needed);
        edits.change(needed.stream().filter(entry -> !present.contains(entry)).collect(Collectors.toList()), AlterConfigOp.OpType.APPEND);
        present.stream().filter(entry -> moving.contains(entry.partition) && settings.foreign(entry.broker) == null).forEach(needed::add);
        setRates(needed, wanted, purpose, known, edits);
        present.removeAll(needed);
        remove(present, needed, edits);
        Throwable refusal = edits.send(admin, known);
        changed.addAll(edits.resources());
        if (refusal != null) throw new ExecutionException(refusal);
        due.removeAll(known);
        due.addAll(edits.resources());
        return due;
    }

    /** Waits until the senders report their first rates, so that no copy begins without one. Returns those that fail to, each once. */
    Set<Integer> confirm(Admin admin) throws InterruptedException {
        Set<Integer> due = firstRates.stream().filter(broker -> wishes.containsKey(broker) && !unconfirmed.contains(broker))
            .collect(Collectors.toCollection(TreeSet::new));
        for (long end = Looks.deadline(ThrottleSettings.CONFIRMATION_SECONDS); !due.isEmpty() && end - System.nanoTime() > 0;) {
            Set<ConfigResource> known = settings.read(admin, due.stream().map(ThrottleSettings::broker).collect(Collectors.toSet()));
            // The polls deal with a broker that does not respond.
            due.removeIf(broker -> !mayThrottle(broker, known) || settings.rates().containsKey(broker));
            if (!due.isEmpty()) TimeUnit.MILLISECONDS.sleep(PROPAGATION_MILLISECONDS);
        }
        unconfirmed.addAll(due);
        return due;
    }

    private boolean mayThrottle(int broker, Set<ConfigResource> known) {
        return settings.foreign(broker) == null && known.contains(ThrottleSettings.broker(broker));
    }

    private void setRates(Set<Entry> needed, Map<Entry, Integer> wanted, Purpose purpose, Set<ConfigResource> known, Edits edits) {
        needed.stream().collect(Collectors.groupingBy(entry -> entry.broker)).forEach((broker, entries) -> {
            Integer sender = wishes.containsKey(broker) ? broker : null;
            boolean sends = sender != null || entries.stream().anyMatch(this::isSending);
            if (!sends) sender = entries.stream().map(wanted::get).filter(Objects::nonNull).min(Integer::compare).orElse(null);
            if (sender != null) plain.put(broker, allowance(sender).plain(wishes.get(sender).rate));
            // The rate of a killed command stays until this one has its own.
            Long value = plain.get(broker);
            if (purpose == Purpose.RUNNING && sender != null) {
                value = sends ? allowance(sender).value(wishes.get(sender).rate) : allowance(sender).standby(wishes.get(sender).rate);
            } else if (value == null || purpose == Purpose.RUNNING && !sends) {
                return;
            }
            long rate = ThrottleSettings.marked(value);
            if (!mayThrottle(broker, known) || settings.rates().getOrDefault(broker, 0L) == rate) return;
            edits.setRate(broker, rate);
            if (!settings.rates().containsKey(broker)) firstRates.add(broker);
        });
    }

    /** The entries of the senders and of their followers in sync, each with its sender. */
    private Map<Entry, Integer> wanted() {
        Map<Entry, Integer> wanted = new HashMap<>();
        wishes.forEach((sender, wish) -> {
            for (TopicPartition partition : wish.partitions) {
                wanted.put(new Entry(partition, sender), sender);
                TopicPartitionInfo info = overview.partitions().get(partition);
                if (info != null) info.isr().forEach(follower -> wanted.put(new Entry(partition, follower.id()), sender));
            }
        });
        return wanted;
    }

    private Allowance allowance(int sender) {
        Allowance allowance = allowances.computeIfAbsent(sender, any -> new Allowance());
        if (inherited.remove(sender)) {
            Throttle wish = wishes.get(sender);
            long followed = wish.partitions.stream().mapToLong(overview::followerTraffic).sum();
            // The copies may have been slower than a higher throttle allowed.
            allowance.inherit(Math.max(0, Math.min(wish.rate, settings.rates().getOrDefault(sender, 0L) - followed)), followed);
        }
        return allowance;
    }

    /** Asks whether Kafka would accept a throttle, and changes nothing. Returns why it would not; null if it would. */
    Throwable tryOut(Admin admin) throws InterruptedException {
        int broker = overview.brokers().get(0).id();
        Edits edits = new Edits(true);
        edits.setRate(broker, ThrottleSettings.marked(Long.MAX_VALUE / 10));
        overview.topics().stream().filter(topic -> !topic.startsWith("_") && settings.foreignEntries(topic).isEmpty()).findAny()
            .ifPresent(topic -> edits.change(List.of(new Entry(new TopicPartition(topic, 0), broker)), AlterConfigOp.OpType.APPEND));
        return edits.send(admin, edits.resources());
    }

    private void remove(Set<Entry> idle, Set<Entry> needed, Edits edits) {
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
