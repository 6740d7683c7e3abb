package muster.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;

/** The `disks` of a poll, for brokers with several log directories. */
final class DiskReport {
    /** Not every reader of JSON keeps larger numbers exact. */
    static final long LARGEST = (1L << 53) - 1;
    private static final long DELETE_MILLISECONDS = 60_000;

    private final Connection connection;
    private final Devices devices = new Devices();
    private final ThrottleRights rights = new ThrottleRights();
    /** The configs that each broker has last reported. */
    private final Map<Integer, Config> configs = new HashMap<>();
    private final Map<Integer, MetadataLog> metadataLogs = new HashMap<>();

    DiskReport(Connection connection) { this.connection = connection; }

    /** Call it after the directories were read. */
    void read(Admin admin, Map<Integer, Volumes> brokers) throws InterruptedException {
        List<Integer> due = brokers.keySet().stream().filter(each -> brokers.get(each).layout().isReported).collect(Collectors.toList());
        if (due.isEmpty()) return;
        BrokerConfigs.read(admin, due).forEach((broker, settings) -> {
            configs.put(broker, settings);
            brokers.get(broker).take(settings);
        });
        rights.read(admin, Set.of(), false);
        devices.read(due.stream().flatMap(broker -> brokers.get(broker).working().stream()).collect(Collectors.toSet()));
    }

    /** Muster's rates, by broker. */
    Map<Integer, Long> rates() {
        Map<Integer, Long> rates = new TreeMap<>();
        configs.forEach((broker, settings) -> rates.compute(broker, (any, none) -> DiskThrottle.rate(settings)));
        return rates;
    }

    /** Adds the key to a poll, or to a node of an overview. */
    void add(Map<String, Object> node, int broker, Volumes volumes, long contract) {
        Layout layout = volumes.layout();
        if (!layout.isReported) return;
        Config settings = configs.get(broker);
        Map<String, String> marks = contract < 10 ? Map.of()
            : metadataLogs.computeIfAbsent(broker, any -> new MetadataLog(connection.clusterId(), broker)).marks(layout, settings);
        List<Object> list = new ArrayList<>();
        for (String path : layout.paths) {
            Map<String, Object> disk = disk(path, volumes, marks.get(path), contract < 10 ? null : device(broker, path, layout));
            if (contract >= 10 && volumes.ignoresCordon(path)) disk.put("ignoresCordon", volumes.cordons().advice(broker, path));
            if (contract >= 10 && volumes.awaitsCordon(path)) disk.put("awaitsCordon", true);
            list.add(disk);
        }
        List<Object> moves = new ArrayList<>();
        layout.future.forEach((partition, index) -> moves.add(Json.object(
            "key", List.of(partition.topic()), "partition", partition.partition(), "to", index,
            "bytes", layout.directories.get(layout.paths.get(index)).replicaInfos().get(partition).size())));
        String obstacle = DiskThrottle.obstacle(broker, settings);
        Map<String, Object> disks = Json.object(
            "list", list, "moves", moves.isEmpty() ? null : moves, "deletesAfter", deleteDelay(settings),
            "unsafe", Versions.diskRisk(settings), "rate", settings == null ? null : DiskThrottle.rate(settings),
            "unthrottled", obstacle != null ? obstacle : rights.obstacle());
        disks.values().removeIf(value -> value == null);
        node.put("disks", disks);
    }

    /** Null if it is unknown. */
    private Long device(int broker, String path, Layout layout) {
        LogDirDescription directory = layout.directories.get(path);
        if (directory.error() != null) return null;
        return devices.of(connection.clusterId(), broker, path, directory.totalBytes().getAsLong()).orElse(null);
    }

    private static Map<String, Object> disk(String path, Volumes volumes, String metadata, Long device) {
        LogDirDescription directory = volumes.layout().directories.get(path);
        boolean hasFailed = directory.error() != null;
        Map<String, Object> disk = Json.object(
            "path", path, "capacity", hasFailed ? 0 : Math.min(LARGEST, directory.totalBytes().getAsLong()),
            "free", hasFailed ? 0 : Math.min(LARGEST, directory.usableBytes().getAsLong()));
        if (hasFailed) disk.put("failed", true);
        if (volumes.isCordoned(path)) disk.put("cordoned", true);
        if (metadata != null) disk.put("metadata", metadata);
        if (device != null) disk.put("device", device);
        return disk;
    }

    /** The broker's value counts for a whole replica, whatever the topic's `file.delete.delay.ms` is. */
    private static long deleteDelay(Config settings) {
        ConfigEntry delay = settings == null ? null : settings.get("log.segment.delete.delay.ms");
        return delay == null || delay.value() == null ? DELETE_MILLISECONDS : Math.min(LARGEST, Long.parseLong(delay.value().trim()));
    }
}
