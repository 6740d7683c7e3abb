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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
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
    private ConfigEntry cordon;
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
        return directories;
    }

    /** Notes the broker's settings. */
    void take(Config settings) {
        cordon = settings.get(Cordons.CONFIG);
        Map<String, LogDirDescription> working = new HashMap<>(open);
        working.putAll(cordoned);
        open.clear();
        cordoned.clear();
        working.forEach(this::sort);
    }

    private void sort(String path, LogDirDescription directory) { (isCordoned(path, directory) ? cordoned : open).put(path, directory); }

    /** The broker's `cordoned.log.dirs`; null if it is unknown. */
    ConfigEntry cordon() { return cordon; }

    List<String> failed() { return failed; }

    Layout layout() { return layout; }

    /** Kafka reports no cordon for a failed directory, so the broker's settings tell. */
    boolean isCordoned(String path) { return cordoned.containsKey(path) || failed.contains(path) && isListed(path); }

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

    /** A client before 4.3 sees a cordon only in the broker's settings, where a path may be relative. */
    private boolean isCordoned(String path, LogDirDescription directory) {
        try {
            return directory.isCordoned();
        } catch (NoSuchMethodError earlierClient) {
            return isListed(path);
        }
    }

    private boolean isListed(String path) {
        return Cordons.entries(cordon).stream().anyMatch(entry -> entry.equals(Cordons.ALL) || Path.of(path).endsWith(entry));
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
