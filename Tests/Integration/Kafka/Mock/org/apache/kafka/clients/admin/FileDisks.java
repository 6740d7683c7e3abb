package org.apache.kafka.clients.admin;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;

/**
 * In which directories the replicas of a {@link FileCluster} are: one line of KIND:BROKER:TOPIC:PARTITION=VALUE.
 *
 * <p>The kinds: `place`, a path; `choice`, the path for a replica that does not exist yet; `future`, PATH:BYTES; and `deleted`,
 * PATH:BYTES:MILLISECONDS, for a log that takes space until that time. `time` is when the future replicas last grew.
 *
 * <p>A disk is PATH, STATE, TOTAL, USABLE and the topics that it holds. A replica without a place is on its topic's disk, or on the first.
 */
final class FileDisks {
    /** Without the places, which are many. */
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, String> places = new HashMap<>();
    /** Their text; null once they have changed. */
    private String placesText;

    void read(String line) {
        int split = line.indexOf(" place:") < 0 ? line.length() : line.indexOf(" place:");
        values.clear();
        parse(line.substring(0, split));
        if (line.substring(split).equals(placesText)) return;
        places.clear();
        placesText = line.substring(split);
        parse(placesText);
    }

    private void parse(String words) {
        for (String word : words.split(" ")) {
            if (word.contains("=")) (word.startsWith("place:") ? places : values).put(word.split("=")[0], word.split("=")[1]);
        }
    }

    @Override
    public String toString() {
        if (placesText == null) placesText = text(places);
        return "#" + text(values) + placesText;
    }

    private static String text(Map<String, String> map) {
        return map.entrySet().stream().map(each -> " " + each).collect(Collectors.joining());
    }

    private static String key(String kind, int broker, TopicPartition name) {
        return kind + ":" + broker + ":" + name.topic() + ":" + name.partition();
    }

    private void setPlace(int broker, TopicPartition name, String path) {
        places.put(key("place", broker, name), path);
        placesText = null;
    }

    private String place(int broker, TopicPartition name, List<String[]> disks) {
        String path = disks.size() == 1 ? disks.get(0)[0] : places.get(key("place", broker, name));
        return path != null ? path : disks.stream().filter(disk -> List.of(disk).subList(4, disk.length).contains(name.topic()))
            .reduce((first, last) -> last).orElse(disks.get(0))[0];
    }

    /** A USABLE of `auto` is what the logs leave of TOTAL. */
    Map<String, LogDirDescription> describe(int broker, List<String[]> disks, Map<TopicPartition, Long> sizes) {
        Map<String, Map<TopicPartition, ReplicaInfo>> logs = new HashMap<>();
        disks.forEach(disk -> logs.put(disk[0], new HashMap<>()));
        sizes.forEach((name, size) -> {
            logs.get(place(broker, name, disks)).put(name, new ReplicaInfo(size, false));
            String future = values.isEmpty() ? null : values.get(key("future", broker, name));
            if (future != null) logs.get(future.split(":")[0]).put(name, new ReplicaInfo(Long.parseLong(future.split(":")[1]), true));
        });
        Map<String, LogDirDescription> directories = new HashMap<>();
        for (String[] disk : disks) {
            long total = Long.parseLong(disk[2]), used = logs.get(disk[0]).values().stream().mapToLong(ReplicaInfo::size).sum();
            for (String key : keys("deleted:" + broker + ":")) {
                if (values.get(key).startsWith(disk[0] + ":")) used += Long.parseLong(values.get(key).split(":")[1]);
            }
            long usable = disk[3].equals("auto") ? Math.max(0, total - used) : Long.parseLong(disk[3]);
            boolean hasFailed = disk[1].equals("failed");
            directories.put(disk[0], new LogDirDescription(hasFailed ? Map.of() : logs.get(disk[0]), disk[1], total, usable));
        }
        return directories;
    }

    private List<String> keys(String prefix) {
        return values.keySet().stream().filter(key -> key.startsWith(prefix)).collect(Collectors.toList());
    }

    /** Places a new replica in the chosen directory, or else in the open one with the fewest logs. */
    void create(int broker, TopicPartition name, List<String[]> disks, Map<TopicPartition, Long> sizes) {
        Map<String, LogDirDescription> present = describe(broker, disks, sizes);
        String choice = values.remove(key("choice", broker, name));
        setPlace(broker, name, choice != null ? choice : disks.stream().filter(disk -> disk[1].equals("open")).map(disk -> disk[0])
            .min(Comparator.comparingInt(path -> present.get(path).replicaInfos().size())).orElse(disks.get(0)[0]));
    }

    /** Decides as `alterReplicaLogDirs` does, in the same order. */
    void move(int broker, TopicPartition name, String path, List<String[]> disks, boolean exists, long deleteDelay) {
        Map<String, String> states = disks.stream().collect(Collectors.toMap(disk -> disk[0], disk -> disk[1]));
        if (!states.containsKey(path)) throw new ApiException("The user-specified log directory is not found in the broker config.");
        if (states.get(path).equals("failed")) throw new KafkaStorageException("Disk error");
        if (states.get(path).equals("cordoned")) throw new InvalidReplicaAssignmentException("Replica assignment is invalid.");
        if (!exists) {
            values.put(key("choice", broker, name), path);
            throw new ReplicaNotAvailableException("The replica is not available");
        }
        String key = key("future", broker, name), future = values.get(key), place = place(broker, name, disks);
        if (states.get(place).equals("failed")) throw new KafkaStorageException("Disk error");
        if (future != null && future.startsWith(path + ":")) return;
        if (future != null) delete(key, values.remove(key), deleteDelay);
        if (place.equals(path)) return;
        if (states.containsValue("failed")) throw new KafkaStorageException("Disk error");
        setPlace(broker, name, place);
        values.put(key, path + ":0");
        values.putIfAbsent("time", "" + System.currentTimeMillis());
    }

    /** Ends a replica's move, if it has one. */
    void finish(int broker, TopicPartition name) {
        String future = values.remove(key("future", broker, name));
        if (future != null) setPlace(broker, name, future.split(":")[0]);
    }

    private void delete(String future, String pathAndBytes, long delay) {
        values.put(future.replaceFirst("future", "deleted"), pathAndBytes + ":" + (System.currentTimeMillis() + delay));
    }

    /**
     * Lets the future replicas of each broker grow, one after the other. A complete one replaces the current replica.
     *
     * @param size null for a replica that is gone.
     */
    void advance(List<Integer> brokers, BiFunction<Integer, TopicPartition, Long> size, IntToLongFunction rate, long deleteDelay) {
        long now = System.currentTimeMillis(), elapsed = now - Long.parseLong(values.getOrDefault("time", "" + now));
        keys("deleted:").stream().filter(key -> Long.parseLong(values.get(key).split(":")[2]) <= now).forEach(values::remove);
        for (int broker : brokers) {
            long budget = (long) (rate.applyAsLong(broker) / 1000.0 * elapsed);
            for (String key : keys("future:" + broker + ":")) {
                TopicPartition name = new TopicPartition(key.split(":")[2], Integer.parseInt(key.split(":")[3]));
                String path = values.get(key).split(":")[0];
                Long whole = size.apply(broker, name);
                long stored = Long.parseLong(values.remove(key).split(":")[1]), gain = whole == null ? 0 : Math.min(budget, whole - stored);
                budget -= gain;
                if (whole == null) continue;
                if (stored + gain < whole) {
                    values.put(key, path + ":" + (stored + gain));
                } else {
                    delete(key, places.getOrDefault(key("place", broker, name), "?") + ":" + whole, deleteDelay);
                    setPlace(broker, name, path);
                }
            }
        }
        if (keys("future:").isEmpty()) values.remove("time");
        else values.put("time", "" + now);
    }
}
