package muster.kafka;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/**
 * What a roll without agents has noted in the memory of brokers.
 *
 * <p>Kafka shows no start time, and from afar a hang looks like a restart. But a log level that a client has set lasts exactly as long
 * as the process. A mark is such a level, of a logger that every broker has and that logs only at the start.
 */
final class RollMarks {
    private static final String LOGGER = "kafka.utils.Log4jControllerRegistration$", UNMARKED = "unmarked", STOPPING = "stopping";
    /** A broker that runs with one of these levels has no known mark. */
    private static final Map<String, String> LEVELS = Map.of(STOPPING, "FATAL", "done", "TRACE");

    private final Map<ConfigResource, KafkaFuture<Config>> answers;

    /** Asks some brokers for their marks. */
    RollMarks(Admin admin, Collection<Integer> brokers) {
        answers = new HashMap<>(admin.describeConfigs(brokers.stream().map(RollMarks::loggers).collect(Collectors.toList())).values());
    }

    /** What an agent cannot see while such a roll is about to stop some of these brokers; empty if it is not. */
    static Optional<String> runningRound(Admin admin, Set<Integer> brokers) throws InterruptedException {
        if (!Lease.exists(admin)) return Optional.empty();
        return new RollMarks(admin, brokers).read(Set.of()).entrySet().stream().filter(mark -> mark.getValue().equals(STOPPING))
            .map(Map.Entry::getKey).min(Integer::compare)
            .map(broker -> "when broker " + broker + " stops for 'muster roll --bootstrap-server' (resume that roll if it was killed)");
    }

    /** The marks of the brokers that respond in time. It does not wait for the `silent` ones. */
    Map<Integer, String> read(Set<Integer> silent) throws InterruptedException {
        silent.forEach(broker -> answers.remove(loggers(broker)));
        Map<Integer, String> marks = new HashMap<>();
        Looks.timely(answers).forEach((broker, levels) -> {
            ConfigEntry level = levels.get(LOGGER);
            if (level == null || LEVELS.containsValue(inherited(levels))) return;
            marks.put(Integer.valueOf(broker.name()), LEVELS.keySet().stream().filter(mark -> LEVELS.get(mark).equals(level.value()))
                .findAny().orElse(UNMARKED));
        });
        return marks;
    }

    /** Kafka reports the level that is in effect, so an unmarked logger shows this one. */
    private static String inherited(Config levels) {
        return Stream.of("kafka.utils", "kafka", "root").map(levels::get).filter(Objects::nonNull).map(ConfigEntry::value).findFirst().orElse("");
    }

    static void write(Admin admin, int broker, String mark) throws InterruptedException, ExecutionException {
        AlterConfigOp.OpType how = mark.equals(UNMARKED) ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(LOGGER, LEVELS.getOrDefault(mark, "")), how);
        admin.incrementalAlterConfigs(Map.of(loggers(broker), List.of(change))).values().get(loggers(broker)).get();
    }

    private static ConfigResource loggers(int broker) {
        return new ConfigResource(ConfigResource.Type.BROKER_LOGGER, Integer.toString(broker));
    }
}
