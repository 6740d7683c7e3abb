package muster.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.LogDirDescription;

/** The own broker's log directories: which have failed, which take new replicas, and how much room they have. */
final class Volumes {
    /** Kafka measures its directories one after the other. So two on one file system differ by what was written in between. */
    private static final long WRITTEN_MEANWHILE = 16 << 20;

    /** The device of each directory; empty if the adapter cannot see the directory. Asked once, because a bad disk may hang. */
    private final Map<String, Optional<Object>> devices = new HashMap<>();
    private final List<String> failed = new ArrayList<>();
    private final Map<String, LogDirDescription> open = new TreeMap<>();
    private final Map<String, LogDirDescription> cordoned = new TreeMap<>();
    private CordonList cordons = CordonList.UNKNOWN;
    private Layout layout = Layout.NONE;

    /** Notes a broker's description of its directories, and returns it, or a later one if it was inconsistent. */
    Map<String, LogDirDescription> take(Admin admin, int broker, Map<String, LogDirDescription> described)
        throws InterruptedException, ExecutionException, TimeoutException {
        layout = layout.next(admin, broker, described);
        Map<String, LogDirDescription> directories = layout.paths.isEmpty() ? described : layout.directories;
        failed.clear();
        open.clear();
        cordoned.clear();
        new TreeMap<>(directories).forEach((path, directory) -> {
            if (directory.error() != null) failed.add(path);
            else sort(path, directory);
        });
        // The settings may be a minute old, and only new ones tell a lifted cordon from one that has lapsed.
        boolean isInDoubt = !cordons(path -> !cordons.has(path) || !isFlagged(cordoned.get(path)).orElse(false)).isEmpty();
        if (isInDoubt && cordons.config != null) BrokerConfigs.read(admin, List.of(broker)).values().forEach(this::take);
        return directories;
    }

    /** Notes the broker's settings. */
    void take(Config settings) {
        cordons = new CordonList(settings);
        Map<String, LogDirDescription> working = new HashMap<>(open);
        working.putAll(cordoned);
        open.clear();
        cordoned.clear();
        working.forEach(this::sort);
    }

    /** A directory is cordoned if `cordoned.log.dirs` names it. The broker's flag shows a new cordon sooner, and needs no further right. */
    private void sort(String path, LogDirDescription directory) {
        (cordons.has(path) || isFlagged(directory).orElse(false) ? cordoned : open).put(path, directory);
    }

    CordonList cordons() { return cordons; }

    private List<String> cordons(Predicate<String> which) { return cordoned.keySet().stream().filter(which).collect(Collectors.toList()); }

    /** The cordoned directories that the broker treats as open. */
    List<String> ignoredCordons() { return cordons(path -> !isFlagged(cordoned.get(path)).orElse(!cordons.isMisspelled(path))); }

    /** Whether the broker ignores a cordon that it could enforce, as it does after a restart. */
    boolean hasLapsedCordon() { return !ignoredCordons().stream().allMatch(cordons::isMisspelled); }

    /** The directories that only the broker's flag calls cordoned. */
    List<String> unlistedCordons() { return cordons(path -> !cordons.has(path)); }

    List<String> paths() {
        List<String> paths = new ArrayList<>(open.keySet());
        paths.addAll(cordoned.keySet());
        paths.addAll(failed);
        return paths;
    }

    List<String> failed() { return failed; }

    Layout layout() { return layout; }

    /** Kafka reports no cordon for a failed directory, so the broker's settings tell. */
    boolean isCordoned(String path) { return cordoned.containsKey(path) || failed.contains(path) && cordons.has(path); }

    /** Whether `cordoned.log.dirs` names every directory that works. */
    boolean areCordoned() { return open.isEmpty() && !cordoned.isEmpty(); }

    /**
     * The `room` of a look; null if Kafka does not tell, as before 3.3. Kafka fills the file systems that take new replicas evenly, whatever
     * their free space. So each counts as the one that is 85 % full first.
     */
    Map<String, Object> room() {
        List<FileSystem> counted = new ArrayList<>();
        for (Map.Entry<String, LogDirDescription> directory : (areCordoned() ? cordoned : open).entrySet()) {
            FileSystem found = measure(directory.getKey(), directory.getValue());
            if (found == null) return null;
            if (counted.stream().noneMatch(found::isSame)) counted.add(found);
        }
        FileSystem first = counted.stream().min(Comparator.comparingLong(FileSystem::spare)).orElse(null);
        if (first == null || first.capacity == 0) return null;
        // Kafka reports the largest number for a file system without a limit.
        long most = Long.MAX_VALUE / counted.size();
        return Json.object("capacity", Math.min(first.capacity, most) * counted.size(), "free", Math.min(first.free, most) * counted.size());
    }

    private FileSystem measure(String path, LogDirDescription directory) {
        try {
            if (directory.totalBytes().isEmpty() || directory.usableBytes().isEmpty()) return null;
        } catch (NoSuchMethodError earlierClient) {
            return null;
        }
        long capacity = directory.totalBytes().getAsLong();
        Optional<Object> device = devices.computeIfAbsent(path, unknown -> device(Path.of(path), capacity));
        return new FileSystem(device, capacity, directory.usableBytes().getAsLong());
    }

    /** In another container the same path may be another directory. Then its file system is unlikely to have the same size. */
    static Optional<Object> device(Path path, long capacity) {
        try {
            return path.toFile().getTotalSpace() == capacity ? Optional.of(Files.getAttribute(path, "unix:dev")) : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Whether the broker enforces a cordon of the directory; empty with a client before 4.3. */
    private static Optional<Boolean> isFlagged(LogDirDescription directory) {
        try {
            return Optional.of(directory.isCordoned());
        } catch (NoSuchMethodError earlierClient) {
            return Optional.empty();
        }
    }

    /** What is known of the file system of a directory. */
    private static final class FileSystem {
        final Optional<Object> device;
        final long capacity;
        final long free;

        FileSystem(Optional<Object> device, long capacity, long free) {
            this.device = device;
            this.capacity = capacity;
            this.free = free;
        }

        long spare() { return free - capacity / 20 * 3; }

        /** Without devices, two disks with the same figures count as one: too little room is the harmless mistake. */
        boolean isSame(FileSystem other) {
            if (device.isPresent() && other.device.isPresent()) return device.equals(other.device);
            return capacity == other.capacity && Math.abs(free - other.free) <= WRITTEN_MEANWHILE;
        }
    }
}
