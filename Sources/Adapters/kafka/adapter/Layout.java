package muster.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;

/** Which log directory holds each replica of a broker, and to which one it is moving. It is empty for a broker with one directory. */
final class Layout {
    static final Layout NONE = new Layout(Map.of());
    private static final int MOST_DISKS = 255, SWAP_MILLISECONDS = 100;

    final Map<String, LogDirDescription> directories;
    /** Sorted. The maps below have indexes into it. */
    final List<String> paths = new ArrayList<>();
    final Map<TopicPartition, Integer> current = new HashMap<>(), future = new TreeMap<>(Looks.ORDER);
    /** The replicas that are moving, or whose move or directory has changed since the previous description. */
    final Set<TopicPartition> unsettled = new HashSet<>();
    /** False for a single directory, and before Kafka 3.3, which reports no sizes. */
    final boolean isReported;
    private boolean hasDuplicate;

    Layout(Map<String, LogDirDescription> all) {
        directories = all.size() > 1 ? all : Map.of();
        directories.keySet().stream().sorted().limit(MOST_DISKS).forEach(path -> {
            directories.get(path).replicaInfos().forEach(
                (partition, log) -> hasDuplicate |= (log.isFuture() ? future : current).put(partition, paths.size()) != null);
            paths.add(path);
        });
        isReported = !paths.isEmpty() && directories.values().stream().allMatch(each -> each.error() != null || hasSizes(each));
    }

    static Layout read(Admin admin, int broker) throws InterruptedException, ExecutionException, TimeoutException {
        return new Layout(admin.describeLogDirs(List.of(broker)).descriptions().get(broker).get(Disks.PATIENCE, TimeUnit.NANOSECONDS));
    }

    /**
     * The layout that follows this one. Kafka lists its logs without a lock, so a move that ends meanwhile may show two replicas, or
     * only the old one, as if it had been cancelled. The broker is then asked once more.
     */
    Layout next(Admin admin, int broker, Map<String, LogDirDescription> described)
        throws InterruptedException, ExecutionException, TimeoutException {
        Layout first = new Layout(described);
        boolean isTorn = first.hasDuplicate || future.entrySet().stream()
            .anyMatch(move -> !first.future.containsKey(move.getKey()) && !move.getValue().equals(first.current.get(move.getKey())));
        if (isTorn) TimeUnit.MILLISECONDS.sleep(SWAP_MILLISECONDS);
        Layout next = isTorn ? read(admin, broker) : first;
        next.unsettled.addAll(future.keySet());
        next.unsettled.addAll(next.future.keySet());
        current.forEach((partition, index) -> {
            if (!index.equals(next.current.get(partition))) next.unsettled.add(partition);
        });
        return next;
    }

    /** The index of the replica's directory; null if a poll does not report it. */
    Integer disk(TopicPartition partition) { return isReported ? current.get(partition) : null; }

    static boolean hasSizes(LogDirDescription directory) {
        try {
            return directory.totalBytes().isPresent() && directory.usableBytes().isPresent();
        } catch (NoSuchMethodError earlierClient) {
            return false;
        }
    }
}
