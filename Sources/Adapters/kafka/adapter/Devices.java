package muster.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The devices of the log directories that are on this host. A disk that hangs delays one poll by a second, and holds one thread. */
final class Devices {
    /** A path may get another disk while the adapter runs. */
    private static final int RENEWAL_SECONDS = 60, PATIENCE_SECONDS = 1;

    private final Map<String, Cached<Future<?>>> readings = new HashMap<>();
    private final Map<String, LocalDirectory> directories = new ConcurrentHashMap<>();

    void read(Collection<String> paths) throws InterruptedException {
        List<Future<?>> started = new ArrayList<>();
        for (String path : paths) {
            Cached<Future<?>> last = readings.get(path);
            if (last != null && !(last.hasExpired() && last.value.isDone())) continue;
            Future<?> reading = Background.start(() -> directories.put(path, new LocalDirectory(Path.of(path))));
            readings.put(path, new Cached<>(reading, RENEWAL_SECONDS));
            started.add(reading);
        }
        long deadline = Looks.deadline(PATIENCE_SECONDS);
        for (Future<?> reading : started) {
            try {
                reading.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException problem) {
                // The earlier reading stands meanwhile, if there is one.
            }
        }
    }

    /** Empty unless this host has that very directory of that broker. */
    Optional<Long> of(String cluster, int broker, String path, long capacity) {
        return Optional.ofNullable(directories.get(path)).filter(directory -> directory.belongsTo(cluster, broker))
            .flatMap(directory -> directory.device(capacity)).filter(device -> device >= 0 && device <= DiskReport.LARGEST);
    }
}
