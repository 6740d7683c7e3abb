package muster.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Kafka's throttles for leaders, as they were last read: a rate for each broker, and a list of replicas for each topic.
 *
 * <p>Kafka stores no owner, so Muster's values carry a mark. Its rates end in 6878. Its entries have two zeros before the broker's
 * number, as in 7:003. Kafka reads that as 7:3, but adds and removes entries as texts: it never takes another tool's 7:3 for Muster's.
 */
final class ThrottleSettings {
    static final String RATE = "leader.replication.throttled.rate";
    static final String LIST = "leader.replication.throttled.replicas";
    static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    /** How long a broker may take to report its first rate. */
    static final int CONFIRMATION_SECONDS = 10;
    private static final long MARK = 6878, MARK_EVERY = 10_000;
    private static final Pattern MARKED = Pattern.compile("(0|[1-9][0-9]{0,8}):00(0|[1-9][0-9]{0,9})");

    private final Map<Integer, Long> rates = new HashMap<>();
    private final Set<Integer> foreignRates = new HashSet<>();
    private final Set<Integer> readBrokers = new HashSet<>();
    private final Map<String, Set<Entry>> entries = new HashMap<>();
    private final Map<String, List<String>> foreignEntries = new HashMap<>();
    /** The topics whose own settings have the list without any entry. */
    private final Set<String> emptyLists = new HashSet<>();

    /** One of Muster's entries: the broker's rate holds for the partition while that broker leads it. */
    static final class Entry {
        final TopicPartition partition;
        final int broker;

        Entry(TopicPartition partition, int broker) {
            this.partition = partition;
            this.broker = broker;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Entry && partition.equals(((Entry) other).partition) && broker == ((Entry) other).broker;
        }

        @Override
        public int hashCode() { return 31 * partition.hashCode() + broker; }

        @Override
        public String toString() { return partition.partition() + ":00" + broker; }
    }

    /** The next lower rate that has the mark, or the lowest one. */
    static long marked(long rate) { return Math.max(MARK_EVERY, rate - MARK) / MARK_EVERY * MARK_EVERY + MARK; }

    /** Kafka lists the throttle rates of server.properties, but only dynamic ones limit anything. */
    static boolean isInForce(ConfigEntry.ConfigSource source) {
        return source != ConfigEntry.ConfigSource.DEFAULT_CONFIG && source != ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG;
    }

    /** What to do about a rate that has no effect. */
    static String unconfirmed(int broker) {
        return "broker " + broker + " has not applied the " + RATE + " that Kafka accepted: check that it follows the metadata log, and "
            + "that no other tool deletes that config";
    }

    static ConfigResource broker(int number) { return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(number)); }

    static ConfigResource topic(String name) { return new ConfigResource(ConfigResource.Type.TOPIC, name); }

    /** Muster's rates, by broker. */
    Map<Integer, Long> rates() { return rates; }

    /** Whether a broker has the rate with which Muster 0.8 pauses, at which replication stands still. */
    boolean isPaused(int broker) { return rates.getOrDefault(broker, 0L) == MARK; }

    Set<Entry> entries() { return entries.values().stream().flatMap(Set::stream).collect(Collectors.toSet()); }

    /** The entries of other tools in a topic's list. */
    List<String> foreignEntries(String topic) { return foreignEntries.getOrDefault(topic, List.of()); }

    boolean wasRead(int broker) { return readBrokers.contains(broker); }

    boolean hasEmptyList(String topic) { return emptyLists.contains(topic); }

    /** Names a throttle of others that a rate of this broker would replace or change; null if there is none. */
    String foreign(int broker) {
        if (hasForeignRate(broker)) return RATE + " of broker " + broker;
        return foreignEntries.keySet().stream().filter(topic -> hasForeignEntry(topic, broker))
            .min(String::compareTo).map(topic -> LIST + " of topic " + topic).orElse(null);
    }

    boolean hasForeignRate(int broker) { return foreignRates.contains(broker); }

    boolean hasForeignEntry(String topic, int broker) {
        return foreignEntries(topic).stream().anyMatch(Pattern.compile("\\*|.*:0*" + broker).asMatchPredicate());
    }

    /** Forgets the topics that were deleted. */
    void retain(Set<String> topics) {
        entries.keySet().retainAll(topics);
        foreignEntries.keySet().retainAll(topics);
        emptyLists.retainAll(topics);
    }

    /** Notes the settings of a broker or a topic. */
    void take(ConfigResource resource, Config settings) {
        if (resource.type() == ConfigResource.Type.BROKER) takeRate(Integer.valueOf(resource.name()), settings.get(RATE));
        else takeList(resource.name(), settings.get(LIST));
    }

    private void takeRate(Integer broker, ConfigEntry rate) {
        readBrokers.add(broker);
        rates.remove(broker);
        foreignRates.remove(broker);
        if (rate == null || !isInForce(rate.source())) return;
        String value = String.valueOf(BrokerConfigs.value(rate));
        boolean isMarked = value.matches("[0-9]{0,14}" + MARK);
        if (isMarked && rate.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG) rates.put(broker, Long.valueOf(value));
        else foreignRates.add(broker);
    }

    private void takeList(String topic, ConfigEntry list) {
        entries.remove(topic);
        foreignEntries.remove(topic);
        emptyLists.remove(topic);
        if (list == null || list.value() == null) return;
        if (list.value().isBlank()) {
            if (list.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) emptyLists.add(topic);
            return;
        }
        for (String text : list.value().trim().split("\\s*,\\s*")) {
            Matcher marked = MARKED.matcher(text);
            if (marked.matches() && Long.parseLong(marked.group(2)) <= Integer.MAX_VALUE) {
                Entry entry = new Entry(new TopicPartition(topic, Integer.parseInt(marked.group(1))), Integer.parseInt(marked.group(2)));
                entries.computeIfAbsent(topic, name -> new HashSet<>()).add(entry);
            } else {
                foreignEntries.computeIfAbsent(topic, name -> new ArrayList<>()).add(text);
            }
        }
    }

    /** Reads these again. Returns those that Kafka has answered for: only they may be written. */
    Set<ConfigResource> read(Admin admin, Set<ConfigResource> resources) throws InterruptedException {
        return take(BrokerConfigs.describe(admin, resources), Looks.deadline(Looks.PATIENCE_SECONDS));
    }

    /** Notes the responses that come by the deadline, and returns their brokers and topics. */
    Set<ConfigResource> take(Map<ConfigResource, KafkaFuture<Config>> responses, long deadline) throws InterruptedException {
        Set<ConfigResource> answered = new HashSet<>();
        for (Map.Entry<ConfigResource, KafkaFuture<Config>> answer : responses.entrySet()) {
            try {
                take(answer.getKey(), answer.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
                answered.add(answer.getKey());
            } catch (ExecutionException | TimeoutException problem) {
                // The next look asks again.
            }
        }
        return answered;
    }

    /** Changes that go to Kafka in one call, with at most one for each broker and topic. */
    static final class Edits {
        private final Map<ConfigResource, Collection<AlterConfigOp>> edits = new HashMap<>();
        /** The changes whose response `send` has stopped waiting for. Kafka may still apply them. */
        final Map<ConfigResource, KafkaFuture<Void>> late = new HashMap<>();
        private final boolean isTrial;

        Edits() { this(false); }

        /** @param isTrial whether Kafka should only say if it would accept them. */
        Edits(boolean isTrial) { this.isTrial = isTrial; }

        /** The brokers and topics that have a change. */
        Set<ConfigResource> resources() { return edits.keySet(); }

        void setRate(int broker, long rate) { put(broker(broker), RATE, Long.toString(rate), AlterConfigOp.OpType.SET); }

        void removeRate(int broker) { put(broker(broker), RATE, "", AlterConfigOp.OpType.DELETE); }

        void removeList(String topic) { put(topic(topic), LIST, "", AlterConfigOp.OpType.DELETE); }

        /** The controller changes the list, so that no entry is lost that another agent adds at the same time. */
        void change(Collection<Entry> entries, AlterConfigOp.OpType how) {
            entries.stream()
                .collect(Collectors.groupingBy(entry -> entry.partition.topic(), Collectors.mapping(Entry::toString, Collectors.toList())))
                .forEach((topic, texts) -> put(topic(topic), LIST, texts.stream().sorted().collect(Collectors.joining(",")), how));
        }

        /** The first change of a list wins. The other one waits for the next look. */
        private void put(ConfigResource resource, String name, String value, AlterConfigOp.OpType how) {
            edits.putIfAbsent(resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), how)));
        }

        /** Sends the changes of these brokers and topics. Returns why Kafka has refused one; null if it has not. */
        Throwable send(Admin admin, Set<ConfigResource> known) throws InterruptedException {
            edits.keySet().retainAll(known);
            if (edits.isEmpty()) return null;
            Throwable refusal = null;
            long deadline = Looks.deadline(Looks.PATIENCE_SECONDS);
            AlterConfigsOptions options = new AlterConfigsOptions().validateOnly(isTrial);
            for (Map.Entry<ConfigResource, KafkaFuture<Void>> answer : admin.incrementalAlterConfigs(edits, options).values().entrySet()) {
                try {
                    answer.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (ExecutionException problem) {
                    if (!(problem.getCause() instanceof RetriableException)) refusal = problem;
                } catch (TimeoutException problem) {
                    late.put(answer.getKey(), answer.getValue());
                }
            }
            return refusal;
        }
    }
}
