package muster.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** How many replicas of each partition must be in sync for writes: `min.insync.replicas`, of its topic or else of the brokers. */
final class Minimums {
    private static final String SETTING = "min.insync.replicas";
    /** Kafka answers with all settings of a topic, which costs more than the rest of a look. */
    private static final long GOOD_FOR = TimeUnit.SECONDS.toNanos(60);
    /** How long an answer is used while Kafka gives no new one. */
    private static final int GRACE_SECONDS = 150;
    /** How many topics one request names. This bounds the memory for its answer. */
    private static final int AT_ONCE = 1000;
    /** A fresh look needs the answers for all topics. */
    private static final int FRESH_PATIENCE_SECONDS = 6;

    private final Versions versions = new Versions();
    private final Map<String, Cached<ConfigEntry>> topics = new HashMap<>();
    private final Map<Integer, Cached<Integer>> brokers = new HashMap<>();
    /** The running brokers whose last answer has expired, or that have not responded to a fresh poll. */
    private final Set<Integer> silent = new TreeSet<>();
    private final Set<String> denied = new TreeSet<>();
    /** The topics that Kafka has answered for since `last`, and the brokers that were asked since then. */
    private final Set<String> answered = new HashSet<>();
    private final Set<Integer> asked = new HashSet<>();
    /** The topics whose number the last look needed and did not get. */
    private final Set<String> unanswered = new TreeSet<>();
    private long last = Clock.now();
    private BiConsumer<ConfigResource, Config> reader = (resource, settings) -> {};

    /** Passes on all settings of each broker and topic that it reads. */
    void share(BiConsumer<ConfigResource, Config> reader) { this.reader = reader; }

    /** The brokers' versions, which their settings show. */
    Versions versions() { return versions; }

    /** Asks for new topics and for brokers that are back, and from time to time for all. */
    void read(Admin admin, Set<String> listed, Set<Integer> alive, boolean isFresh) throws InterruptedException {
        if (isFresh || Clock.now() - last > GOOD_FOR) {
            answered.clear();
            asked.clear();
            last = Clock.now();
        }
        topics.keySet().retainAll(listed);
        topics.values().removeIf(Cached::hasExpired);
        denied.retainAll(listed);
        answered.retainAll(listed);
        asked.retainAll(alive);
        unanswered.clear();
        List<ConfigResource> due = new ArrayList<>();
        for (String topic : listed) {
            if (answered.contains(topic)) continue;
            due.add(new ConfigResource(ConfigResource.Type.TOPIC, topic));
            if (isFresh || !topics.containsKey(topic)) unanswered.add(topic);
        }
        long deadline = Looks.deadline(isFresh ? FRESH_PATIENCE_SECONDS : Looks.PATIENCE_SECONDS);
        for (int first = 0; first < due.size() && deadline - System.nanoTime() > 0; first += AT_ONCE) {
            readTopics(admin, due.subList(first, Math.min(first + AT_ONCE, due.size())), deadline);
        }
        Set<Integer> late = readBrokers(admin, alive);
        brokers.entrySet().removeIf(each -> each.getValue().hasExpired() && !alive.contains(each.getKey()));
        silent.clear();
        brokers.forEach((broker, minimum) -> {
            if (minimum.hasExpired()) silent.add(broker);
        });
        if (isFresh) silent.addAll(late);
    }

    /** Returns the brokers that were asked, and have not responded. */
    private Set<Integer> readBrokers(Admin admin, Set<Integer> alive) throws InterruptedException {
        Set<Integer> late = new HashSet<>();
        List<ConfigResource> due = new ArrayList<>();
        for (Integer broker : alive) {
            if (asked.add(broker) || silent.contains(broker)) due.add(new ConfigResource(ConfigResource.Type.BROKER, broker.toString()));
        }
        if (due.isEmpty()) return late;
        long deadline = Looks.deadline(Looks.PATIENCE_SECONDS);
        for (Map.Entry<ConfigResource, KafkaFuture<Config>> answer : BrokerConfigs.describe(admin, due).entrySet()) {
            try {
                ConfigEntry entry = entry(answer, deadline);
                if (entry != null) brokers.put(Integer.valueOf(answer.getKey().name()), new Cached<>(number(entry), GRACE_SECONDS));
            } catch (ExecutionException | TimeoutException problem) {
                // Without the right, the topic's answer stands. It has the number of the broker that gave it.
                if (problem.getCause() instanceof ClusterAuthorizationException) brokers.remove(Integer.valueOf(answer.getKey().name()));
                else late.add(Integer.valueOf(answer.getKey().name()));
            }
        }
        return late;
    }

    private void readTopics(Admin admin, List<ConfigResource> due, long deadline) throws InterruptedException {
        for (Map.Entry<ConfigResource, KafkaFuture<Config>> answer : admin.describeConfigs(due).values().entrySet()) {
            String topic = answer.getKey().name();
            try {
                topics.put(topic, new Cached<>(entry(answer, deadline), GRACE_SECONDS));
                denied.remove(topic);
            } catch (ExecutionException | TimeoutException problem) {
                boolean isDenied = problem.getCause() instanceof TopicAuthorizationException;
                if (problem.getCause() instanceof UnknownTopicOrPartitionException) unanswered.remove(topic);      // it was deleted
                if (!isDenied) continue;
                topics.remove(topic);
                denied.add(topic);
            }
            answered.add(topic);
            unanswered.remove(topic);
        }
    }

    private ConfigEntry entry(Map.Entry<ConfigResource, KafkaFuture<Config>> answer, long deadline)
        throws InterruptedException, ExecutionException, TimeoutException {
        Config settings = answer.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        versions.take(answer.getKey(), settings);
        reader.accept(answer.getKey(), settings);
        return settings.get(SETTING);
    }

    /**
     * The `needs` of a partition; null if it is not known.
     *
     * <p>If the topic sets no number, that of the leader's broker counts, and any replica may lead next. Since 3.7 Kafka needs no
     * more replicas than the partition has.
     */
    Integer needs(String topic, List<Integer> replicas) {
        if (!topics.containsKey(topic)) return null;
        int minimum = configured(topics.get(topic).value, replicas);
        return versions.capMinimums() ? Math.min(minimum, replicas.size()) : minimum;
    }

    /** Whether a further replica raises the partition's minimum, so that it takes no writes until that one is in the ISR. */
    boolean copyStopsWrites(String topic, List<Integer> replicas) {
        return versions.capMinimums() && topics.containsKey(topic) && configured(topics.get(topic).value, replicas) > replicas.size();
    }

    private int configured(ConfigEntry entry, List<Integer> replicas) {
        boolean isOwn = entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
        int minimum = 1;
        for (Integer replica : replicas) {
            minimum = Math.max(minimum, isOwn || !brokers.containsKey(replica) ? number(entry) : brokers.get(replica).value);
        }
        return minimum;
    }

    private static int number(ConfigEntry entry) { return Integer.parseInt(entry.value().trim()); }

    /** How many topics the last look needed and got no answer for. The next one asks for them again. */
    int unanswered() { return unanswered.size(); }

    /** The topics whose settings ACLs hide. */
    Set<String> denied() { return denied; }

    Optional<String> unseen() {
        if (!denied.isEmpty()) return Optional.of(SETTING + " of " + some(denied) + ", for lack of the DescribeConfigs ACL");
        if (!unanswered.isEmpty()) return Optional.of(SETTING + " of " + some(unanswered) + ", which Kafka did not report in time");
        return silent.stream().findFirst().map(broker -> SETTING + " of broker " + broker + ", which Kafka did not report in time");
    }

    /** Names the first of some topics, and counts the others. */
    static String some(Collection<String> topics) {
        return "topic " + topics.iterator().next() + (topics.size() > 1 ? " and " + (topics.size() - 1) + " more" : "");
    }
}
