package muster.kafka;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** Reads and writes the configs of brokers as they are stored. Only Kafka's synonyms have the exact text from each source. */
final class BrokerConfigs {
    private static final int CONFIRMATION_SECONDS = 10, PROPAGATION_MILLISECONDS = 50;

    private BrokerConfigs() {}

    static Config read(Admin admin, int broker) throws InterruptedException, ExecutionException {
        return ask(admin, List.of(broker)).get(ThrottleSettings.broker(broker)).get();
    }

    /** The configs of those brokers that report them in time. */
    static Map<Integer, Config> read(Admin admin, Collection<Integer> brokers) throws InterruptedException {
        Map<Integer, Config> configs = new HashMap<>();
        if (brokers.isEmpty()) return configs;
        Looks.timely(ask(admin, brokers)).forEach((broker, each) -> configs.put(Integer.valueOf(broker.name()), each));
        return configs;
    }

    private static Map<ConfigResource, KafkaFuture<Config>> ask(Admin admin, Collection<Integer> brokers) {
        return describe(admin, brokers.stream().map(ThrottleSettings::broker).collect(Collectors.toList()));
    }

    /** Asks for the configs of brokers and topics. Topics need no synonyms, which would make thousands of them slow. */
    static Map<ConfigResource, KafkaFuture<Config>> describe(Admin admin, Collection<ConfigResource> resources) {
        Map<ConfigResource, KafkaFuture<Config>> answers = new HashMap<>();
        resources.stream().collect(Collectors.groupingBy(each -> each.type() == ConfigResource.Type.BROKER)).forEach((areBrokers, part) ->
            answers.putAll(admin.describeConfigs(part, new DescribeConfigsOptions().includeSynonyms(areBrokers)).values()));
        return answers;
    }

    /** A broker that is applying a change reports the old value with the new source. Only its first synonym is right then. */
    static String value(ConfigEntry entry) { return entry.synonyms().isEmpty() ? entry.value() : entry.synonyms().get(0).value(); }

    /** Null if that source has no value. */
    static String text(Config configs, String name, ConfigSource source) {
        if (configs.get(name) == null) return null;
        return configs.get(name).synonyms().stream().filter(each -> each.source() == source).map(each -> String.valueOf(each.value()))
            .findFirst().orElse(null);
    }

    /** Sets a broker's own value, or deletes it for null. Returns once the broker has applied that. */
    static void write(Admin admin, int broker, String name, String value) throws IOException, InterruptedException, ExecutionException {
        AlterConfigOp.OpType how = value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        ConfigResource resource = ThrottleSettings.broker(broker);
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value == null ? "" : value), how);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).values().get(resource).get();
        long end = Looks.deadline(CONFIRMATION_SECONDS);
        while (!Objects.equals(value, text(read(admin, broker), name, ConfigSource.DYNAMIC_BROKER_CONFIG))) {
            if (end - System.nanoTime() < 0) throw new IOException("Kafka did not confirm the new " + name + " of broker " + broker);
            TimeUnit.MILLISECONDS.sleep(PROPAGATION_MILLISECONDS);
        }
    }
}
