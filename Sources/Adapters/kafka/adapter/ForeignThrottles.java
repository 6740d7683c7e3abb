package muster.kafka;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The throttles of other tools that keep a command from holding a rate, and the commands that remove them. */
final class ForeignThrottles {
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String FOLLOWER_LIST = "follower.replication.throttled.replicas";

    private final ThrottleSettings settings;
    /** The throttle configs that brokers and topics have, Muster's too. */
    private final Map<ConfigResource, Map<String, ConfigEntry>> found =
        new TreeMap<>(Comparator.comparing(ConfigResource::type).thenComparing(ConfigResource::name));

    ForeignThrottles(ThrottleSettings settings) { this.settings = settings; }

    void take(ConfigResource resource, Config config) {
        Map<String, ConfigEntry> entries = new LinkedHashMap<>();
        for (String name : List.of(ThrottleSettings.RATE, ThrottleSettings.LIST, FOLLOWER_RATE, FOLLOWER_LIST)) {
            ConfigEntry entry = config.get(name);
            if (entry == null || !ThrottleSettings.isInForce(entry.source())) continue;
            if (entry.value() == null || !entry.value().isBlank()) entries.put(name, entry);
        }
        if (entries.isEmpty()) found.remove(resource);
        else found.put(resource, entries);
    }

    /**
     * The brokers and topics with a throttle for leaders that Muster's would replace or turn on, or with one for followers that is
     * lower than the rate.
     */
    List<ConfigResource> obstacles(List<Integer> brokers, long rate) {
        boolean listsFollowers = found.values().stream().anyMatch(entries -> entries.containsKey(FOLLOWER_LIST));
        return found.keySet().stream().filter(resource -> {
            if (resource.type() == ConfigResource.Type.TOPIC) {
                return brokers.stream().anyMatch(broker -> settings.hasForeignEntry(resource.name(), broker));
            }
            int broker = Integer.parseInt(resource.name());
            return brokers.contains(broker)
                && (settings.hasForeignRate(broker) || listsFollowers && isBelow(found.get(resource).get(FOLLOWER_RATE), rate));
        }).collect(Collectors.toList());
    }

    private static boolean isBelow(ConfigEntry entry, long rate) {
        return entry != null && String.valueOf(entry.value()).matches("[0-9]{1,18}") && Long.parseLong(entry.value()) < rate;
    }

    /** Names the first of some obstacles, and counts the others. */
    static String some(List<ConfigResource> obstacles) {
        ConfigResource first = obstacles.get(0);
        return (first.type() == ConfigResource.Type.TOPIC ? "topic " : "broker ") + first.name()
            + (obstacles.size() > 1 ? " and " + (obstacles.size() - 1) + " more" : "");
    }

    /** @param removal gives the command that deletes some configs, separated by commas. */
    Set<String> removals(List<ConfigResource> obstacles, BiFunction<ConfigResource, String, String> removal) {
        Set<String> commands = new LinkedHashSet<>();
        for (ConfigResource resource : obstacles) {
            List<String> own = new ArrayList<>(), defaults = new ArrayList<>();
            found.get(resource).forEach(
                (name, entry) -> (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG ? defaults : own).add(name));
            if (!own.isEmpty()) commands.add(removal.apply(resource, String.join(",", own)));
            if (!defaults.isEmpty()) commands.add(removal.apply(ThrottleSettings.ALL_BROKERS, String.join(",", defaults)));
        }
        return commands;
    }
}
