package muster.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/** A broker's `cordoned.log.dirs` as it is now, and its effect. Changes start from that value, and are read back. */
final class DiskCordons {
    /** Keeps a poll's renewal from writing back a value that a request has just changed. */
    static final Lock LOCK = new ReentrantLock();

    final Config configs;
    private final Admin admin;
    private final int broker;
    private final Volumes volumes = new Volumes();

    DiskCordons(Admin admin, int broker) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        this.admin = admin;
        this.broker = broker;
        // A broker reports new synonyms only once it has applied them, so its directories are at least as new.
        configs = Cordons.read(admin, broker);
        volumes.take(admin, broker, admin.describeLogDirs(List.of(broker)).descriptions().get(broker).get());
        volumes.take(configs);
    }

    boolean areSupported() { return list().config != null; }

    CordonList list() { return volumes.cordons(); }

    /** What to do if Kafka ignores the cordon of one of some directories. */
    Optional<String> ignored(Predicate<String> paths) {
        return volumes.ignoredCordons().stream().filter(paths).findFirst().map(path -> list().advice(broker, path));
    }

    /** What to do if Kafka enforces a cordon that the config no longer has. */
    Optional<String> unlifted(Predicate<String> paths) {
        return volumes.unlistedCordons().stream().filter(paths).findFirst().map(path -> "broker " + broker + " keeps the cordon of " + path
            + ", although " + Cordons.CONFIG + " does not have it: look for errors in the broker's log, and restart it");
    }

    /** Returns why that has no effect. */
    Optional<String> cordon(Collection<String> paths) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        List<String> wanted = new ArrayList<>(list().entries());
        paths.stream().filter(path -> !list().has(path)).distinct().forEach(wanted::add);
        try {
            return write(wanted).enforced().ignored(paths::contains);
        } catch (ExecutionException problem) {
            // Kafka rejects the absolute path exactly if it would ignore the spelling of log.dirs.
            Optional<String> misspelled = paths.stream().filter(path -> !list().has(path) && list().isMisspelled(path)).findFirst();
            Throwable cause = problem.getCause();
            if (misspelled.isEmpty() || cause instanceof RetriableException || cause instanceof ClusterAuthorizationException) throw problem;
            wanted.removeIf(path -> paths.contains(path) && !list().has(path) && list().isMisspelled(path));
            write(wanted);
            return Optional.of(list().advice(broker, misspelled.get()));
        }
    }

    /** Cordons the whole broker. A list stays a list, so that no later command takes it for its own and deletes it. */
    Optional<String> cordonAll() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (!list().entries().isEmpty()) return cordon(volumes.paths());
        BrokerConfigs.write(admin, broker, Cordons.CONFIG, Cordons.ALL);
        return new DiskCordons(admin, broker).ignored(any -> true);
    }

    boolean haveAll() { return volumes.paths().stream().allMatch(list()::has); }

    /** `*` stands for all directories. Returns why that has no effect. */
    Optional<String> uncordon(Collection<String> named) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Collection<String> paths = named.contains(Cordons.ALL) ? volumes.paths() : named;
        List<String> wanted = new ArrayList<>(list().entries());
        wanted.removeIf(entry -> paths.stream().anyMatch(path -> list().isEntryOf(path, entry)));
        return write(wanted).unlifted(paths::contains);
    }

    private DiskCordons write(List<String> wanted) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (wanted.equals(list().entries())) return this;
        // Deleting the value would bring back the one in server.properties.
        String fallback = BrokerConfigs.text(configs, Cordons.CONFIG, ConfigSource.STATIC_BROKER_CONFIG);
        boolean deletes = wanted.equals(Cordons.entries(new ConfigEntry(Cordons.CONFIG, fallback)));
        BrokerConfigs.write(admin, broker, Cordons.CONFIG, deletes ? null : String.join(",", wanted));
        return new DiskCordons(admin, broker);
    }

    /**
     * Renews the cordons if they have lapsed, and returns the state after that. A broker hands them to its log manager only when the
     * text of the config changes, and not when it starts. A further space is such a change, and opens no directory meanwhile.
     */
    DiskCordons enforced() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (!volumes.hasLapsedCordon()) return this;
        try {
            BrokerConfigs.write(admin, broker, Cordons.CONFIG, list().config.synonyms().get(0).value() + " ");
        } finally {
            restore();
        }
        return new DiskCordons(admin, broker);
    }

    /** Undoes all changes. */
    void restore() throws IOException, InterruptedException, ExecutionException {
        BrokerConfigs.write(admin, broker, Cordons.CONFIG, BrokerConfigs.text(configs, Cordons.CONFIG, ConfigSource.DYNAMIC_BROKER_CONFIG));
    }
}
