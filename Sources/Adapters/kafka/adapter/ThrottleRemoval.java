package muster.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import muster.kafka.ThrottleSettings.Entry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Removes all of Muster's throttles for the local broker, because the agent is about to stop adjusting them.
 *
 * <p>No rate is safe to leave behind: it outlives the reassignment, and then limits every follower that has dropped out of the ISR.
 *
 * <p>The known entries go first, without any read: Kafka removes only these very texts, and the rate limits nothing without them. The
 * rate is deleted only after a read, because another tool may have replaced it since the last poll.
 *
 * <p>It also removes the {@link Standby} of other brokers for the local broker's copies, because their agents may stop without a last poll.
 */
final class ThrottleRemoval {
    /** The agent waits 5 s for the response. */
    private static final long TIMEOUT = TimeUnit.MILLISECONDS.toNanos(4700);
    /** How long a config change may take to reach the broker that describes it. */
    private static final long PROPAGATION_MILLISECONDS = 100;
    private static final int MOST_ATTEMPTS = 10;
    /** How many topics one request names. This bounds the memory for its response. */
    private static final int BATCH = 1000;
    private static final String UNCONFIRMED = "Kafka did not confirm that the throttles are removed";

    private final long deadline = System.nanoTime() + TIMEOUT;
    private final Connection connection;
    private final Admin admin;
    /** The partitions that the local broker copies. */
    private Set<TopicPartition> sent = Set.of();
    /** The brokers that have lost an entry, and those that keep one. */
    private final Set<Integer> relieved = new HashSet<>(), busy = new HashSet<>();

    ThrottleRemoval(Connection connection) throws IOException {
        this.connection = connection;
        admin = connection.admin();
    }

    /** Removes an idle {@link DiskThrottle}, too. A running move keeps it, because it needs no adjusting. */
    void run(Throttles throttles) throws Exception {
        sent = throttles.sent();
        // Only the local broker answers for its rate, so that must not wait for the lists, nor they for it.
        FutureTask<Boolean> rate = new FutureTask<>(this::removeRate);
        new Thread(rate, "rate removal").start();
        boolean isDone = false;
        try {
            isDone = removeEntries(throttles.ownEntries(), throttles.shortenedTopics());
        } finally {
            isDone &= rate.get();
        }
        if (!isDone) throw new IOException(UNCONFIRMED);
    }

    private boolean removeRate() throws IOException, InterruptedException, ExecutionException {
        try {
            List<Node> brokers = brokers();
            int own = connection.ownId(brokers);
            // A stopped broker's configs cannot be changed.
            if (!Looks.numbers(brokers).contains(own)) return true;
            boolean isDone = remove(own, Set.of(ThrottleSettings.broker(own)), new HashSet<>());
            DiskThrottle.removeIdle(admin, Set.of(own));
            return isDone;
        } catch (TimeoutException late) {
            return false;
        }
    }

    /** Ends with the configs of all topics, because a change or another process of the adapter may have added entries. */
    private boolean removeEntries(Set<Entry> known, Set<String> shortenedTopics) throws InterruptedException, ExecutionException {
        Set<ConfigResource> shortened = shortenedTopics.stream().map(ThrottleSettings::topic).collect(Collectors.toSet());
        ThrottleSettings.Edits edits = new ThrottleSettings.Edits();
        edits.change(known, AlterConfigOp.OpType.SUBTRACT);
        shortened.addAll(edits.resources());
        edits.send(admin, shortened);       // if Kafka refuses, it does so again below
        try {
            List<Node> brokers = brokers();
            int own = connection.ownId(brokers);
            Set<String> names = Retry.get(() -> admin.listTopics(new ListTopicsOptions().listInternal(true)).names(), deadline);
            Iterator<ConfigResource> topics = names.stream().map(ThrottleSettings::topic)
                .sorted((one, other) -> Boolean.compare(shortened.contains(other), shortened.contains(one))).iterator();
            boolean isDone = true;
            while (topics.hasNext()) {
                Set<ConfigResource> batch = new HashSet<>();
                while (topics.hasNext() && batch.size() < BATCH) batch.add(topics.next());
                isDone &= remove(own, batch, shortened);
            }
            relieved.removeIf(broker -> broker == own || busy.contains(broker) || !Looks.numbers(brokers).contains(broker));
            isDone = isDone && remove(own, relieved.stream().map(ThrottleSettings::broker).collect(Collectors.toSet()), shortened);
            // A slow broker may pass the first change on only now. Subtracting from a deleted list leaves an empty one.
            for (KafkaFuture<Void> response : edits.late.values()) response.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            return remove(own, edits.late.keySet(), shortened) && isDone;
        } catch (TimeoutException late) {
            return false;
        }
    }

    private List<Node> brokers() throws InterruptedException, ExecutionException, TimeoutException {
        return new ArrayList<>(Retry.get(() -> admin.describeCluster().nodes(), deadline));
    }

    /**
     * Returns whether Kafka shows the removal. It keeps a list whose last entry was removed, so that takes a second change.
     *
     * @param shortened the topics from whose lists Muster has removed entries. Any other empty list belongs to another tool.
     */
    private boolean remove(int own, Set<ConfigResource> resources, Set<ConfigResource> shortened)
        throws InterruptedException, ExecutionException, TimeoutException {
        Set<ConfigResource> due = resources;
        for (int attempt = 0; attempt < MOST_ATTEMPTS && !due.isEmpty(); attempt++) {
            TimeUnit.MILLISECONDS.sleep(PROPAGATION_MILLISECONDS);
            ThrottleSettings settings = new ThrottleSettings();
            Set<ConfigResource> asked = due;
            Set<ConfigResource> known = settings.take(Retry.getAll(() -> BrokerConfigs.describe(admin, asked), deadline), deadline);
            if (known.isEmpty()) continue;
            ThrottleSettings.Edits edits = new ThrottleSettings.Edits();
            settings.rates().keySet().forEach(edits::removeRate);
            List<Entry> entries = new ArrayList<>();
            for (Entry entry : settings.entries()) {
                boolean goes = entry.broker == own || sent.contains(entry.partition);
                if (goes) entries.add(entry);
                (goes ? relieved : busy).add(entry.broker);
            }
            edits.change(entries, AlterConfigOp.OpType.SUBTRACT);
            due.stream().filter(shortened::contains).map(ConfigResource::name).filter(settings::hasEmptyList).forEach(edits::removeList);
            Throwable refusal = edits.send(admin, known);
            if (refusal != null) throw new ExecutionException(refusal);
            due = edits.resources();
            shortened.addAll(due);
        }
        return due.isEmpty();
    }
}
