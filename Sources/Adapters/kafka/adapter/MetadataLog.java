package muster.kafka;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/** Finds the disks that hold a broker's metadata log. Kafka lists that log in no description of the log directories. */
final class MetadataLog {
    private static final String UNKNOWN = "unknown";

    private final String cluster;
    private final int broker;
    /** What `marks` was derived from. The file systems are examined only when that changes, because a bad disk may hang. */
    private List<Object> basis;
    private Map<String, String> marks;

    MetadataLog(String cluster, int broker) {
        this.cluster = cluster;
        this.broker = broker;
    }

    /** The `metadata` of each disk that has one, by path. `settings` is null if the broker has not reported them. */
    Map<String, String> marks(Layout layout, Config settings) {
        // A node exits if the disk with its metadata log fails.
        Map<String, Long> working = new HashMap<>();
        layout.directories.forEach((path, directory) -> {
            if (directory.error() == null) working.put(path, directory.totalBytes().getAsLong());
        });
        if (settings == null) return doubts(working.keySet());
        List<String> roles = Cordons.entries(settings.get("process.roles")), entries = Cordons.directories(settings);
        // With ZooKeeper, a broker has no role.
        if (roles.isEmpty()) return Map.of();
        ConfigEntry own = settings.get("metadata.log.dir");
        String written = own != null && own.value() != null ? own.value() : entries.stream().findFirst().orElse("");
        List<Object> now = Arrays.asList(roles, entries, written, working);
        if (now.equals(basis)) return marks;
        String kind = roles.contains("controller") ? "voter" : "copy";
        marks = resolve(written, entries, layout.directories.keySet())
            .map(directory -> locate(directory, kind, working, layout.directories.keySet())).orElse(doubts(working.keySet()));
        basis = now;
        return marks;
    }

    private static Map<String, String> doubts(Set<String> paths) {
        return paths.stream().collect(Collectors.toMap(path -> path, path -> UNKNOWN));
    }

    /**
     * Makes a directory absolute. Only a relative entry of `log.dirs` reveals the broker's working directory.
     *
     * @return empty also if the entries do not give the reported paths. The settings are then those of an earlier run.
     */
    private static Optional<Path> resolve(String directory, List<String> entries, Set<String> reported) {
        try {
            Set<Path> paths = reported.stream().map(Path::of).collect(Collectors.toSet());
            List<Path> bases = new ArrayList<>();
            for (Path path : paths) {
                for (Path base = path; base != null; base = base.getParent()) bases.add(base);
            }
            bases.removeIf(base -> !entries.stream().map(base::resolve).collect(Collectors.toSet()).equals(paths));
            boolean isRevealed = Path.of(directory).isAbsolute() || entries.stream().anyMatch(entry -> !Path.of(entry).isAbsolute());
            return bases.stream().findFirst().filter(any -> isRevealed).map(base -> base.resolve(directory).normalize());
        } catch (InvalidPathException problem) {
            return Optional.empty();
        }
    }

    /** @param working the capacities of the directories that have not failed. */
    private Map<String, String> locate(Path directory, String kind, Map<String, Long> working, Set<String> all) {
        Optional<String> same = working.keySet().stream().filter(path -> Path.of(path).normalize().equals(directory)).findAny();
        if (same.isPresent()) return Map.of(same.get(), kind);
        Map<String, String> found = new HashMap<>();
        LocalDirectory local = new LocalDirectory(directory);
        Optional<Long> device = local.device;
        boolean isLocal = device.isPresent() && local.belongsTo(cluster, broker);
        working.forEach((path, capacity) -> {
            Optional<Long> other = device.isPresent() ? LocalDirectory.device(Path.of(path), capacity) : Optional.empty();
            Path disk = Path.of(path).normalize();
            if (isLocal && other.isPresent()) {
                if (other.equals(device)) found.put(path, kind);
            } else if (directory.startsWith(disk)) {
                found.put(path, kind);
            } else if (other.isPresent() && other.equals(device) || isNear(directory, disk, all)) {
                found.put(path, kind.equals("copy") ? kind : UNKNOWN);
            }
        });
        return found;
    }

    /** Whether two directories share a parent that not all log directories have. That may be where their disk is mounted. */
    private static boolean isNear(Path directory, Path disk, Set<String> all) {
        Path parent = disk;
        while (!directory.startsWith(parent)) parent = parent.getParent();
        Path shared = parent;
        return !all.stream().allMatch(path -> Path.of(path).normalize().startsWith(shared));
    }
}
