package muster.kafka;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Makes brokers that have restarted enforce their cordons again. Until then, they put new replicas on cordoned directories. */
final class CordonRenewal {
    private static final int RETRY_SECONDS = 300;

    private final Connection connection;
    private final Map<Integer, Cached<String>> failures = new HashMap<>();

    CordonRenewal(Connection connection) { this.connection = connection; }

    /** Returns why an attempt has failed, for the operator. */
    Optional<String> keep(int broker, Volumes volumes) throws InterruptedException {
        if (!volumes.hasLapsedCordon() || !failures.getOrDefault(broker, Cached.unknown()).hasExpired()) return Optional.empty();
        if (!DiskCordons.LOCK.tryLock()) return Optional.empty();
        Optional<String> failure;
        try {
            DiskCordons renewed = new DiskCordons(connection.admin(), broker).enforced();
            failure = renewed.ignored(path -> !renewed.list().isMisspelled(path));
        } catch (IOException | ExecutionException | TimeoutException problem) {
            failure = Optional.of("broker " + broker + " has not enforced its " + Cordons.CONFIG + " since it started, and Muster cannot "
                + "set that again: " + connection.explain(problem));
        } finally {
            DiskCordons.LOCK.unlock();
        }
        failure.ifPresent(text -> failures.put(broker, new Cached<>(text, RETRY_SECONDS)));
        return failure;
    }
}
