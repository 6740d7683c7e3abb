package muster.kafka;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * Which log directories a broker's `cordoned.log.dirs` names.
 *
 * <p>Kafka 4.3 and 4.4 accept only entries that are spelled as in `log.dirs`, but compare them with the absolute paths that the broker
 * reports. So no value cordons a directory that `log.dirs` spells otherwise (KAFKA-20901).
 */
final class CordonList {
    static final CordonList UNKNOWN = new CordonList(null, List.of());

    /** Null if it is unknown, or if the broker is older than 4.3. */
    final ConfigEntry config;
    private final List<String> directories;

    CordonList(Config settings) { this(settings.get(Cordons.CONFIG), Cordons.directories(settings)); }

    private CordonList(ConfigEntry config, List<String> directories) {
        this.config = config;
        this.directories = directories;
    }

    /** With `*` expanded. */
    List<String> entries() { return Cordons.entries(config).contains(Cordons.ALL) ? directories : Cordons.entries(config); }

    boolean has(String path) {
        return Cordons.entries(config).stream().anyMatch(entry -> entry.equals(Cordons.ALL) || isEntryOf(path, entry));
    }

    boolean isEntryOf(String path, String entry) {
        return Path.of(entry).equals(Path.of(path)) || Path.of(entry).equals(Path.of(spelling(path)));
    }

    /** Whether `log.dirs` has a reported path as a relative one, or with a needless slash. */
    boolean isMisspelled(String path) { return !spelling(path).equals(path); }

    private String spelling(String path) {
        return directories.stream().filter(Path.of(path)::endsWith).max(Comparator.comparingInt(String::length)).orElse(path);
    }

    /** Why Kafka does not enforce the cordon of a directory, and what to do. */
    String advice(int broker, String path) {
        String fault = "Kafka ignores a cordon of " + path + " on broker " + broker;
        if (!isMisspelled(path)) return fault + ": check that metadata.version is at least 4.3, and look for errors in the broker's log";
        // A broker whose cordon has an entry that log.dirs lacks starts without its dynamic configs.
        String first = Cordons.entries(config).contains(spelling(path)) ? "take that entry out of " + Cordons.CONFIG + ", " : "";
        return fault + ", because log.dirs spells it '" + spelling(path) + "': " + first + "write '" + path
            + "' in log.dirs, restart the broker, and repeat the drain"
            + (directories.stream().filter(CordonList::isUntidy).count() > 1 ? ". Its other such entries need the same" : "");
    }

    private static boolean isUntidy(String entry) { return !Path.of(entry).isAbsolute() || !Path.of(entry).toString().equals(entry); }
}
