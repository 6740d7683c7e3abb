package muster.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import muster.kafka.ThrottleSettings.Entry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Gives the own broker the throttle that the agent asks for, and removes Muster's throttles that serve no copy. */
final class Throttles {
    /**
     * How long a throttle must have been idle before it is removed. A change sets it just before its reassignment, on another thread.
     * That of another broker is left to the agent there, if it has one.
     */
    private static final long OWN_GRACE = TimeUnit.SECONDS.toNanos(2), OTHERS_GRACE = TimeUnit.SECONDS.toNanos(20);

    /** For how many copies without a throttle a look asks whether another tool has set one. */
    private static final int MOST_ASKED = 50;
    /** How often it asks. A poll that sets a throttle always reads its own topics first. */
    private static final int SURVEY_SECONDS = 10;
    /** When it tries again after a rate has had no effect. */
    private static final int RETRY_SECONDS = 60;

    private final Connection connection;
    private final Versions versions;
    private final ThrottleSettings settings = new ThrottleSettings();
    private final ThrottleRights rights = new ThrottleRights();
    private final Allowance allowance = new Allowance();
    private final Standby standby = new Standby();
    /** Since when entries, and the rates of brokers, have been idle. */
    private final Map<Entry, Long> idleEntries = new HashMap<>();
    private final Map<Integer, Long> idleRates = new HashMap<>();
    /** The topics from whose lists this process has removed entries, until it has seen what is left. */
    private final Set<String> shortened = new HashSet<>();
    /** The entries that the last poll has asked Kafka to set. The next one reads them back. */
    private Set<Entry> requested = Set.of();
    /** The partitions of the last poll that the own broker copies. */
    private Set<TopicPartition> sent = Set.of();
    private Cached<Boolean> survey = Cached.unknown();
    /** Expires if poll after poll sets the own broker's first rate; null if the last one did not. */
    private Cached<Boolean> confirmation;
    private Cached<String> unconfirmed = Cached.unknown();
    private int own;
    /** Why the own broker gets no throttle; null if it does. */
    private String obstacle = "Kafka has not responded yet";

    Throttles(Connection connection, Versions versions) {
        this.connection = connection;
        this.versions = versions;
    }

    /** {@link Minimums} passes on all settings that it reads. So forgotten throttles are found within a minute, without a further call. */
    ThrottleSettings settings() { return settings; }

    Allowance allowance() { return allowance; }

    Standby standby() { return standby; }

    boolean arePossible() { return obstacle == null; }

    boolean mayWrite() { return rights.mayWrite(); }

    /** The own broker's entries, as far as the polls know them. */
    Set<Entry> ownEntries() {
        Set<Entry> entries = new HashSet<>(requested);
        settings.entries().stream().filter(entry -> entry.broker == own).forEach(entries::add);
        return entries;
    }

    Set<TopicPartition> sent() { return sent; }

    Set<String> shortenedTopics() { return shortened; }

    /**
     * Reads the throttles and the rights, and changes nothing. Returns the brokers and topics whose settings are known.
     *
     * @param copies the partitions that are being reassigned, each with its leader, and with the other brokers that may keep a
     *     {@link Standby} for it.
     */
    Set<ConfigResource> read(Admin admin, int own, Throttle wish, Set<Entry> copies, Set<String> topics, Set<Integer> alive, boolean isFresh)
        throws InterruptedException {
        this.own = own;
        sent = copies.stream().filter(entry -> entry.broker == own).map(entry -> entry.partition).collect(Collectors.toSet());
        settings.retain(topics);
        shortened.retainAll(topics);
        rights.read(admin, topics, isFresh);
        Set<ConfigResource> known = settings.read(admin, due(wish, copies, alive));
        if (known.contains(ThrottleSettings.broker(own))) confirm();
        note(settings.foreign(own));
        return known;
    }

    /** Reads back the rate that the last poll has set. */
    private void confirm() {
        if (settings.rates().containsKey(own)) unconfirmed = Cached.unknown();
        if (requested.isEmpty() || settings.rates().containsKey(own)) confirmation = null;
        else if (confirmation == null) confirmation = new Cached<>(true, ThrottleSettings.CONFIRMATION_SECONDS);
        else if (confirmation.hasExpired()) unconfirmed = new Cached<>(ThrottleSettings.unconfirmed(own), RETRY_SECONDS);
    }

    /** @param wish null if the agent knows of no copy. Then the throttles of reassignments under way stay as they are, but for a pause. */
    void keep(Admin admin, Throttle wish, Set<Entry> copies, Set<ConfigResource> known) throws InterruptedException {
        Set<Entry> needed = new HashSet<>(copies);
        if (wish != null || settings.foreign(own) != null) needed.removeIf(entry -> entry.broker == own);
        ThrottleSettings.Edits edits = new ThrottleSettings.Edits();
        if (wish != null && settings.foreign(own) == null) needed.addAll(wish.entries(own));
        requested = Set.of();
        if (wish == null || !arePossible()) confirmation = null;
        if (wish != null && arePossible() && known.contains(ThrottleSettings.broker(own))) {
            requested = wish.entries(own);
            wish.add(edits, settings, own, wish.isPaused ? allowance.lowest(wish.rate) : allowance.value(wish.rate));
        }
        if (arePossible() && known.contains(ThrottleSettings.broker(own))) {
            Set<Entry> sending = needed.stream().filter(entry -> entry.broker == own).collect(Collectors.toSet());
            needed.addAll(standby.keep(edits, settings, own, sending, wish != null));
        }
        Set<Entry> idle = overdue(idleEntries, settings.entries(), needed, entry -> entry.broker);
        edits.change(idle, AlterConfigOp.OpType.SUBTRACT);
        removeEmptyLists(edits, needed, known);
        idle.forEach(entry -> shortened.add(entry.partition.topic()));
        Set<Integer> senders = needed.stream().map(entry -> entry.broker).collect(Collectors.toSet());
        // Muster 0.8 pauses at a rate that stops replication. Only the broker's own agent raises it, and that may be gone.
        senders.removeIf(broker -> settings.isPaused(broker) && (broker != own || wish == null));
        overdue(idleRates, settings.rates().keySet(), senders, broker -> broker).forEach(edits::removeRate);
        // An earlier run has left this pause. No change is about to need it, so it gets no grace period.
        if (wish == null && settings.isPaused(own)) edits.removeRate(own);
        if (!rights.mayWrite()) return;
        Throwable refusal = edits.send(admin, known);
        if (refusal == null) return;
        rights.refused(connection.explain(refusal));
        note(settings.foreign(own));
    }

    /** Kafka keeps a list whose last entry was removed. It is deleted once no copy of its topic needs it, so that no trace is left. */
    private void removeEmptyLists(ThrottleSettings.Edits edits, Set<Entry> needed, Set<ConfigResource> known) {
        Set<String> busy = needed.stream().map(entry -> entry.partition.topic()).collect(Collectors.toSet());
        settings.entries().forEach(entry -> busy.add(entry.partition.topic()));
        shortened.removeIf(topic -> {
            if (busy.contains(topic) || !known.contains(ThrottleSettings.topic(topic))) return false;
            if (settings.hasEmptyList(topic)) edits.removeList(topic);
            return !settings.hasEmptyList(topic);
        });
    }

    /** The brokers and topics whose throttles this look may change. */
    private Set<ConfigResource> due(Throttle wish, Set<Entry> copies, Set<Integer> alive) {
        Set<ConfigResource> due = wish == null ? new HashSet<>() : wish.resources(own);
        due.addAll(standby.resources(own));
        Set<Entry> entries = settings.entries();
        entries.removeIf(entry -> entry.broker != own && copies.contains(entry));
        // Small copies have no throttle, and there may be thousands.
        if (survey.hasExpired() && copies.stream().anyMatch(entry -> entry.broker == own)) {
            copies.stream().filter(entry -> entry.broker == own).limit(MOST_ASKED).forEach(entries::add);
            survey = new Cached<>(true, SURVEY_SECONDS);
        }
        shortened.forEach(topic -> due.add(ThrottleSettings.topic(topic)));
        for (Entry entry : entries) {
            due.add(ThrottleSettings.topic(entry.partition.topic()));
            if (alive.contains(entry.broker)) due.add(ThrottleSettings.broker(entry.broker));
        }
        // Only a broker itself answers for its settings.
        Set<Integer> brokers = new HashSet<>(settings.rates().keySet());
        copies.stream().filter(entry -> entry.broker != own && !settings.isPaused(entry.broker)).forEach(entry -> brokers.remove(entry.broker));
        brokers.stream().filter(alive::contains).forEach(broker -> due.add(ThrottleSettings.broker(broker)));
        return due;
    }

    /** Notes since when each throttle has been idle, and returns those whose time is over. */
    private <T> Set<T> overdue(Map<T, Long> since, Set<T> present, Set<T> needed, ToIntFunction<T> broker) {
        long now = System.nanoTime();
        since.keySet().retainAll(present);
        present.forEach(each -> since.putIfAbsent(each, now));
        since.keySet().removeAll(needed);
        return since.keySet().stream().filter(each -> now - since.get(each) >= (broker.applyAsInt(each) == own ? OWN_GRACE : OTHERS_GRACE))
            .collect(Collectors.toSet());
    }

    /** Prints each new reason once. */
    private void note(String foreign) {
        String now = foreign != null ? "another tool has set " + foreign : rights.obstacle();
        if (now == null) now = versions.throttleObstacle();
        if (now == null) now = unconfirmed.get();
        if (now != null && !Objects.equals(now, obstacle)) System.err.println("replication from this broker is not throttled: " + now);
        obstacle = now;
    }
}
