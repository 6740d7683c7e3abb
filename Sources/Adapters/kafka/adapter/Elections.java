package muster.kafka;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;

/**
 * Lets those lead that changes have put first, as soon as they have everything.
 *
 * <p>Kafka does so by itself, but looks only every 5 minutes. It is asked as long as something is awaited, and no longer.
 */
final class Elections {
    private static final int PAUSE_SECONDS = 2;

    private final Connection connection;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "elections");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<TopicPartition> awaited = new HashSet<>();
    private boolean isAsking;

    Elections(Connection connection) { this.connection = connection; }

    void begin(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) return;
        timer.execute(() -> {
            awaited.addAll(partitions);
            if (!isAsking) elect();
        });
    }

    /** Awaits these partitions no longer: their changes were cancelled, and another broker may now be first in their lists. */
    void end(Collection<TopicPartition> partitions) throws InterruptedException, ExecutionException {
        timer.submit(() -> awaited.removeAll(partitions)).get();
    }

    /** Runs on the timer's thread, as all that touches what is awaited. */
    private void elect() {
        isAsking = !awaited.isEmpty();
        if (!isAsking) return;
        try {
            connection.admin().electLeaders(ElectionType.PREFERRED, awaited).partitions().get().forEach((partition, problem) -> {
                if (!(problem.orElse(null) instanceof PreferredLeaderNotAvailableException)) awaited.remove(partition);
            });
        } catch (Exception problem) {
            // Nothing is known then: it is asked again.
        }
        isAsking = !awaited.isEmpty();
        if (isAsking) timer.schedule(this::elect, PAUSE_SECONDS, TimeUnit.SECONDS);
    }
}
