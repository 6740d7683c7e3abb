package muster.kafka;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** Cordons the brokers that a command has emptied, and keeps an operator's cordon of single disks apart from that. */
final class Cordons {
    static final String CONFIG = "cordoned.log.dirs", ALL = "*";
    private static final int CONFIRMATION_SECONDS = 10, PROPAGATION_MILLISECONDS = 100;

    private final Connection connection;
    /** The broker to which printed commands connect. */
    private final Node server;

    Cordons(Connection connection, Node server) {
        this.connection = connection;
        this.server = server;
    }

    /** The entries of a config that is a list. It may be null. */
    static List<String> entries(ConfigEntry list) { return list == null ? List.of() : split(list.value()); }

    private static List<String> split(String list) {
        return list == null || list.isBlank() ? List.of() : List.of(list.trim().split("\\s*,\\s*"));
    }

    /** A broker's settings, with the cordon that is in force. */
    static Config read(Admin admin, int broker) throws IOException, InterruptedException, ExecutionException {
        return await(admin, broker, any -> true);
    }

    private static Config await(Admin admin, int broker, Predicate<Config> isWanted)
        throws IOException, InterruptedException, ExecutionException {
        for (long end = Looks.deadline(CONFIRMATION_SECONDS);; TimeUnit.MILLISECONDS.sleep(PROPAGATION_MILLISECONDS)) {
            Config settings = BrokerConfigs.read(admin, broker);
            if (!isTorn(settings.get(CONFIG)) && isWanted.test(settings)) return settings;
            if (end - System.nanoTime() < 0) throw new IOException("Kafka did not confirm the new " + CONFIG + " of broker " + broker);
        }
    }

    /** A broker that is applying a change reports the old value with the new source and the new synonyms. */
    private static boolean isTorn(ConfigEntry cordon) {
        if (cordon == null) return false;
        List<String> stored = cordon.synonyms().isEmpty() ? List.of() : split(cordon.synonyms().get(0).value());
        return !Set.copyOf(stored).equals(Set.copyOf(entries(cordon)));
    }

    /** A broker's log directories, as its settings spell them. */
    static List<String> directories(Config settings) {
        List<String> directories = entries(settings.get("log.dirs"));
        return directories.isEmpty() ? entries(settings.get("log.dir")) : directories;
    }

    /** Returns what has happened, for the operator. */
    String cordon(int number) throws IOException, InterruptedException {
        String risk = "warning: Kafka may place new partitions on broker " + number;
        try {
            DiskCordons present = new DiskCordons(connection.admin(), number);
            if (!present.areSupported()) return risk + ", because it cannot be cordoned: that needs Kafka 4.3";
            Optional<String> failure = present.cordonAll();
            if (failure.isPresent()) return risk + ". " + failure.get();
            if (present.haveAll()) return "broker " + number + " is cordoned already";
            List<String> former = own(present.configs);
            return "broker " + number + " is cordoned, so it gets no new partitions; to undo that, run: " + (former.isEmpty()
                ? removal(number) : Installation.listSetting(server, connection.settings(), ThrottleSettings.broker(number), CONFIG, former));
        } catch (ExecutionException | TimeoutException problem) {
            return risk + ", because it cannot be cordoned: " + connection.explain(problem);
        }
    }

    /** The directories that an operator has cordoned, apart from those in the broker's server.properties. */
    List<String> own(int number) throws IOException, InterruptedException, ExecutionException {
        return own(read(connection.admin(), number));
    }

    private static List<String> own(Config settings) {
        ConfigEntry cordon = settings.get(CONFIG);
        return cordon != null && isDynamic(cordon) ? entries(cordon) : List.of();
    }

    /**
     * Returns once the broker reports the result, which its server.properties may prevent.
     *
     * @param isRollback whether to lift only what a drain has set. A list does not tell which entries those are.
     * @param kept the directories that stay cordoned.
     */
    void uncordon(int number, boolean isRollback, List<String> kept, List<String> notes, List<String> refusals)
        throws IOException, InterruptedException, ExecutionException, TimeoutException {
        ConfigResource broker = ThrottleSettings.broker(number);
        Config settings = read(connection.admin(), number);
        List<String> former = entries(settings.get(CONFIG));
        if (former.isEmpty()) {
            notes.add("broker " + number + " is not cordoned");
            return;
        }
        if (isRollback && kept.isEmpty() && !own(settings).isEmpty() && !former.contains(ALL)) {
            refusals.add("some disks of broker " + number + " were cordoned before its drain: run the undo that the drain has printed, or "
                + "open all of " + String.join(", ", former) + " with 'muster uncordon', and then roll back again");
            return;
        }
        AlterConfigOp.OpType how = kept.isEmpty() ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(CONFIG, String.join(",", kept)), how);
        connection.admin().incrementalAlterConfigs(Map.of(broker, List.of(change))).values().get(broker).get();
        settings = await(connection.admin(), number, reported -> own(reported).equals(kept));
        List<String> left = entries(settings.get(CONFIG));
        DiskCordons result = new DiskCordons(connection.admin(), number);
        Optional<String> failure = result.unlifted(any -> true);
        String done = "broker " + number + " is no longer cordoned";
        if (failure.isPresent()) {
            refusals.add(failure.get());
        } else if (left.isEmpty()) {
            notes.add(done + (former.contains(ALL) ? "" : ", and neither is any of its directories " + String.join(", ", former)));
        } else if (!kept.isEmpty() || !result.haveAll()) {
            notes.add(done + ", apart from " + String.join(", ", left));
        } else {
            boolean isStatic = settings.get(CONFIG).source() == ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG;
            String origin = isStatic ? "its server.properties" : "the default configs of all brokers";
            refusals.add("broker " + number + " stays cordoned: remove " + CONFIG + " from " + origin);
        }
    }

    /** How to undo a cordon that was found. `cordon` is null if the config is unknown. */
    String undoing(int broker, ConfigEntry cordon) {
        if (cordon != null && isDynamic(cordon) && entries(cordon).contains(ALL)) return "to undo that, run: " + removal(broker);
        return "to undo that, remove the directories that should get replicas from its " + CONFIG;
    }

    private String removal(int broker) {
        return Installation.configRemoval(server, connection.settings(), ThrottleSettings.broker(broker), CONFIG);
    }

    private static boolean isDynamic(ConfigEntry entry) { return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG; }
}
