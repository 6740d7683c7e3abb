package muster.kafka;

import java.util.ArrayList;
import java.util.Collection;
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

    /** Whether the broker has cordons, and none of them can have an effect on this directory. */
    boolean ignoresCordon(String path) { return cordons.config != null && !failed.contains(path) && cordons.isMisspelled(path); }

    /** Whether a cordon of this directory would have an effect, and none has one now. */
    boolean awaitsCordon(String path) {
        return cordons.config != null && !ignoresCordon(path) && (open.containsKey(path) || ignoredCordons().contains(path));
    }

    /** Whether the broker ignores a cordon that it could enforce, as it does after a restart. */
    boolean hasLapsedCordon() { return !ignoredCordons().stream().allMatch(cordons::isMisspelled); }

    /** The directories that only the broker's flag calls cordoned. */
    List<String> unlistedCordons() { return cordons(path -> !cordons.has(path)); }

    List<String> working() {
        List<String> paths = new ArrayList<>(open.keySet());
        paths.addAll(cordoned.keySet());
        return paths;
    }

    List<String> paths() {
        List<String> paths = working();
        paths.addAll(failed);
        return paths;
    }

    List<String> failed() { return failed; }

    Layout layout() { return layout; }

    /** Kafka reports no cordon for a failed directory, so the broker's settings tell. */
    boolean isCordoned(String path) { return cordoned.containsKey(path) || failed.contains(path) && cordons.has(path); }

    /** Whether `cordoned.log.dirs` names every directory that works. */
    boolean areCordoned() { return open.isEmpty() && !cordoned.isEmpty(); }

    /** The `room` of a poll; null if Kafka does not tell, as before 3.3, or if the poll has `disks`, from which Muster derives it. */
    Map<String, Object> room() {
        Collection<LogDirDescription> counted = (areCordoned() ? cordoned : open).values();
        if (layout.isReported || counted.size() != 1) return null;
        LogDirDescription only = counted.iterator().next();
        if (!Layout.hasSizes(only) || only.totalBytes().getAsLong() <= 0) return null;
        return Json.object("capacity", only.totalBytes().getAsLong(), "free", only.usableBytes().getAsLong());
    }

    /** Whether the broker enforces a cordon of the directory; empty with a client before 4.3. */
    private static Optional<Boolean> isFlagged(LogDirDescription directory) {
        try {
            return Optional.of(directory.isCordoned());
        } catch (NoSuchMethodError earlierClient) {
            return Optional.empty();
        }
    }
}
