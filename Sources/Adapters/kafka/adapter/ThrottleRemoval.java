package muster.kafka;

import java.io.IOException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import muster.kafka.ThrottleSettings.Entry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Removes all of Muster's throttles for the local broker, because the agent is about to stop adjusting them.
 *
 * <p>No rate is safe to leave behind: it outlives the reassignment, and then limits every follower that has dropped out of the ISR.
 */
final class ThrottleRemoval {
    /** How long a config change may take to reach the broker that describes it. */
    private static final long PROPAGATION_MILLISECONDS = 100;
    private static final int MOST_ATTEMPTS = 10;
    /** How many topics one request names. This bounds the memory for its response. */
    private static final int BATCH = 1000;

    private ThrottleRemoval() {}

    /** Reads the configs of all topics, because another process of the adapter may have set the throttles. */
    static void run(Connection connection) throws Exception {
        Admin admin = connection.admin();
        List<Node> brokers = connection.brokers();
        int own = connection.ownId(brokers);
        // The rate goes first, because the lists have no effect without it. A stopped broker's configs cannot be changed.
        boolean isDone = !Looks.numbers(brokers).contains(own) || remove(admin, own, Set.of(ThrottleSettings.broker(own)));
        Iterator<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().iterator();
        while (topics.hasNext()) {
            Set<ConfigResource> batch = new HashSet<>();
            while (topics.hasNext() && batch.size() < BATCH) batch.add(ThrottleSettings.topic(topics.next()));
            isDone &= remove(admin, own, batch);
        }
        if (!isDone) throw new IOException("Kafka did not confirm that the throttles are removed");
    }

    /** Returns whether Kafka shows the removal. It keeps a list whose last entry was removed, so that takes a second change. */
    private static boolean remove(Admin admin, int own, Set<ConfigResource> resources) throws InterruptedException, ExecutionException {
        Set<ConfigResource> due = resources;
        for (int attempt = 0; attempt < MOST_ATTEMPTS && !due.isEmpty(); attempt++) {
            TimeUnit.MILLISECONDS.sleep(PROPAGATION_MILLISECONDS);
            ThrottleSettings settings = new ThrottleSettings();
            Set<ConfigResource> known = settings.read(admin, due);
            if (known.isEmpty()) return false;
            ThrottleSettings.Edits edits = new ThrottleSettings.Edits();
            if (settings.rates().containsKey(own)) edits.removeRate(own);
            List<Entry> entries = settings.entries().stream().filter(entry -> entry.broker == own).collect(Collectors.toList());
            edits.change(entries, AlterConfigOp.OpType.SUBTRACT);
            // A list that is empty at the first attempt belongs to another tool.
            if (attempt > 0) due.stream().map(ConfigResource::name).filter(settings::hasEmptyList).forEach(edits::removeList);
            Throwable refusal = edits.send(admin, known);
            if (refusal != null) throw new ExecutionException(refusal);
            due = edits.resources();
        }
        return due.isEmpty();
    }
}
