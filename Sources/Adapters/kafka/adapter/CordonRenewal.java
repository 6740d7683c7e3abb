package muster.kafka;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;

/** Makes brokers that have restarted enforce their cordons again. Until then, they put new replicas on cordoned directories. */
final class CordonRenewal {
    /** A drain waits for the next attempt. Kafka logs each denied request, so those are rarer. */
    private static final int RETRY_SECONDS = 10, DENIED_RETRY_SECONDS = 300;

    private final Connection connection;
    private final Map<Integer, Cached<String>> failures = new HashMap<>();

    CordonRenewal(Connection connection) { this.connection = connection; }

    /** Returns why an attempt has failed, for the operator. */
    Optional<String> keep(int broker, Volumes volumes) throws InterruptedException {
        if (!volumes.hasLapsedCordon() || !failures.getOrDefault(broker, Cached.unknown()).hasExpired()) return Optional.empty();
        if (!DiskCordons.LOCK.tryLock()) return Optional.empty();
        Optional<String> failure;
        int pause = RETRY_SECONDS;
        try {
            DiskCordons renewed = new DiskCordons(connection.admin(), broker).enforced();
            failure = renewed.ignored(path -> !renewed.list().isMisspelled(path));
        } catch (IOException | ExecutionException | TimeoutException problem) {
            if (problem.getCause() instanceof ClusterAuthorizationException) pause = DENIED_RETRY_SECONDS;
            failure = Optional.of("broker " + broker + " has not enforced its " + Cordons.CONFIG + " since it started, and Muster cannot "
                + "set that again: " + connection.explain(problem));
        } finally {
            DiskCordons.LOCK.unlock();
        }
        if (failure.isPresent()) failures.put(broker, new Cached<>(failure.get(), pause));
        return failure;
    }
}
