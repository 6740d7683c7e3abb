package muster.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaFuture;

/**
 * Repeats a slow read, and takes the first response to any attempt.
 *
 * <p>Kafka's client sends most reads to any broker, and waits 5 s for a slow one. It gives the next attempt to a broker that is not busy.
 */
final class Retry {
    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);
    /** How long it waits for the newest attempt before it checks the earlier ones. */
    private static final long SLICE_MILLISECONDS = 20;

    private Retry() {}

    static <T> T get(Supplier<KafkaFuture<T>> read, long deadline) throws InterruptedException, ExecutionException, TimeoutException {
        return getAll(() -> Map.of(0, read.get()), deadline).get(0).get();
    }

    /** Returns the first attempt of which all parts have succeeded or failed. */
    static <K, T> Map<K, KafkaFuture<T>> getAll(Supplier<Map<K, KafkaFuture<T>>> read, long deadline)
        throws InterruptedException, TimeoutException {
        List<Map<K, KafkaFuture<T>>> attempts = new ArrayList<>();
        for (long next = System.nanoTime(); deadline - System.nanoTime() > 0;) {
            if (System.nanoTime() - next >= 0) {
                attempts.add(read.get());
                next = System.nanoTime() + INTERVAL;
            }
            await(attempts.get(attempts.size() - 1));
            for (Map<K, KafkaFuture<T>> attempt : attempts) {
                if (attempt.values().stream().allMatch(KafkaFuture::isDone)) return attempt;
            }
        }
        throw new TimeoutException();
    }

    private static <K, T> void await(Map<K, KafkaFuture<T>> attempt) throws InterruptedException {
        for (KafkaFuture<T> part : attempt.values()) {
            try {
                part.get(SLICE_MILLISECONDS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException problem) {
                // The caller gets it.
            } catch (TimeoutException late) {
                return;
            }
        }
    }
}
