package muster.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** What this host has at the path of a broker's directory. Reading it hangs if its disk does. */
final class LocalDirectory {
    private final long capacity;
    private final Properties owner = new Properties();
    /** Empty if there is no such directory. */
    final Optional<Long> device;

    LocalDirectory(Path path) {
        capacity = path.toFile().getTotalSpace();
        device = readDevice(path);
        try (InputStream file = Files.newInputStream(path.resolve("meta.properties"))) {
            owner.load(file);
        } catch (IOException | IllegalArgumentException unreadable) {
            owner.clear();
        }
    }

    private static Optional<Long> readDevice(Path path) {
        try {
            return Optional.of((Long) Files.getAttribute(path, "unix:dev"));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Empty unless the file system has the size that the broker reports. In another container, the path may be another directory. */
    Optional<Long> device(long reportedCapacity) { return device.filter(any -> capacity == reportedCapacity); }

    /** The same, without reading a file. */
    static Optional<Long> device(Path path, long reportedCapacity) {
        return path.toFile().getTotalSpace() == reportedCapacity ? readDevice(path) : Optional.empty();
    }

    /** Another host may have the same paths and sizes, and in another cluster also the same broker ID. */
    boolean belongsTo(String cluster, int broker) {
        // With ZooKeeper, the key is `broker.id`.
        String node = owner.getProperty("node.id", owner.getProperty("broker.id"));
        return Integer.toString(broker).equals(node) && cluster.equals(owner.getProperty("cluster.id"));
    }
}
