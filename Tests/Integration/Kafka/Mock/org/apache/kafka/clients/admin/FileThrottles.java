package org.apache.kafka.clients.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;

/**
 * The leaders' throttles of a {@link FileCluster}: one line of NAME=VALUE. A name is a topic, a broker's number, or `default` for the
 * rate of all brokers. `disk.BROKER` is a broker's rate for moves between directories, and `lease` the default of all brokers for that.
 * `cordon.BROKER` is its `cordoned.log.dirs`, and `staticCordon.BROKER` the same in its server.properties, as are
 * `staticRate.BROKER` and `staticDisk.BROKER`, which limit nothing. `restarted.BROKER` is there until the text of that broker's cordon
 * changes: only then does it enforce one.
 */
final class FileThrottles {
    private static final String RATE = "leader.replication.throttled.rate", LIST = "leader.replication.throttled.replicas";
    static final String LEASE = "replica.alter.log.dirs.io.max.bytes.per.second", CORDON = "cordoned.log.dirs";

    private final Map<String, String> values = new TreeMap<>();

    FileThrottles(String line) {
        for (String word : line.split(" ")) {
            if (word.contains("=")) values.put(word.split("=")[0], word.substring(word.indexOf('=') + 1).replace("%20", " "));
        }
    }

    static String name(ConfigResource resource) { return resource.type() == ConfigResource.Type.TOPIC ? LIST : RATE; }

    /** Null for a broker without a rate: Kafka lists that setting only if it is set. */
    ConfigEntry describe(ConfigResource resource) {
        String own = values.get(resource.name());
        if (resource.type() == ConfigResource.Type.TOPIC) {
            return own == null
                ? new ConfigEntry("", ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                : new ConfigEntry(own, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        }
        if (own != null) return new ConfigEntry(own, ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG);
        String all = values.get("default");
        if (all != null) return new ConfigEntry(all, ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        String written = values.get("staticRate." + resource.name());
        return written == null ? null : new ConfigEntry(written, ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
    }

    boolean hasRestarted(int broker) { return values.containsKey("restarted." + broker); }

    ConfigEntry describeCordon(String broker, boolean withSynonyms) {
        ConfigEntry entry = describe("cordon." + broker, null, "staticCordon." + broker, withSynonyms);
        return entry != null ? entry : new ConfigEntry("", ConfigEntry.ConfigSource.DEFAULT_CONFIG);
    }

    /** Null if it is not set. */
    ConfigEntry describeDiskRate(String broker, boolean withSynonyms) {
        return describe("disk." + broker, "lease", "staticDisk." + broker, withSynonyms);
    }

    private ConfigEntry describe(String own, String shared, String written, boolean withSynonyms) {
        List<ConfigEntry> all = new ArrayList<>();
        if (values.containsKey(own)) all.add(new ConfigEntry(values.get(own), ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG));
        if (shared != null && values.containsKey(shared)) {
            all.add(new ConfigEntry(values.get(shared), ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG));
        }
        if (values.containsKey(written)) all.add(new ConfigEntry(values.get(written), ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG));
        if (all.isEmpty()) return null;
        if (withSynonyms) all.get(0).synonyms = all.stream().map(ConfigEntry.ConfigSynonym::new).collect(Collectors.toList());
        return all.get(0);
    }

    /** The defaults of all brokers. Kafka lists only those that are set. */
    Config describeDefaults() {
        String lease = values.get("lease");
        if (lease == null) return new Config(Map.of());
        return new Config(Map.of(LEASE, new ConfigEntry(lease, ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)));
    }

    void alter(ConfigResource resource, AlterConfigOp change) {
        String cordon = describeCordon(resource.name(), false).value();
        store(resource, change);
        if (!cordon.equals(describeCordon(resource.name(), false).value())) values.remove("restarted." + resource.name());
    }

    /** The controller compares the entries of a list as texts, and keeps a list that has become empty. */
    private void store(ConfigResource resource, AlterConfigOp change) {
        boolean isDiskRate = change.entry.name.equals(LEASE), isCordon = change.entry.name.equals(CORDON);
        if (!isDiskRate && !isCordon && !change.entry.name.equals(name(resource))) throw new ApiException("no such setting");
        String key = resource.name().isEmpty() ? "lease" : (isDiskRate ? "disk." : isCordon ? "cordon." : "") + resource.name();
        List<String> given = List.of(change.entry.value().split(","));
        List<String> list = new ArrayList<>(List.of(values.getOrDefault(key, "").split(",")));
        list.remove("");
        if (change.type == AlterConfigOp.OpType.DELETE) {
            values.remove(key);
            return;
        }
        if (change.type == AlterConfigOp.OpType.SET) list.clear();
        for (String text : given) {
            if (change.type == AlterConfigOp.OpType.SUBTRACT) list.remove(text);
            else if (!list.contains(text)) list.add(text);
        }
        if (list.contains("*") && list.size() > 1) throw new ApiException("* must stand alone");
        values.put(key, String.join(",", list));
    }

    @Override
    public String toString() {
        if (values.isEmpty()) return "#";
        return values.entrySet().stream().map(each -> each.toString().replace(" ", "%20")).collect(Collectors.joining(" "));
    }
}
