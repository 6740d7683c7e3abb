package muster.kafka;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * A broker's limit for moves between its disks.
 *
 * <p>Kafka copies only 71 to 91 % of the limit, partly because it counts the incomplete batch at the end of each read. The value is
 * therefore 7/6 of the rate. Its mark is leading zeros, which Kafka stores and ignores: three, plus the remainder of the division. So
 * any process can tell the exact rate.
 */
final class DiskThrottle {
    private static final int SHARE = 7, PARTS = 6, ZEROS = 3, REJECTION_SECONDS = 300;
    private static final Pattern MARKED = Pattern.compile("0{" + ZEROS + "}(0{0," + (PARTS - 1) + "})([1-9][0-9]{0,16})");
    /** Why Kafka has rejected a broker's limit, as a policy may. The thread for changes writes it, and that for polls reads it. */
    private static final Map<Integer, Cached<String>> REJECTIONS = new ConcurrentHashMap<>();

    private DiskThrottle() {}

    /** The rate that Muster was asked for; null if the broker has no limit of Muster's. */
    static Long rate(Config configs) {
        Matcher marked = MARKED.matcher(String.valueOf(BrokerConfigs.text(configs, Lease.CONFIG, ConfigSource.DYNAMIC_BROKER_CONFIG)));
        if (!marked.matches() || Long.parseLong(marked.group(2)) % SHARE != 0) return null;
        return Long.parseLong(marked.group(2)) / SHARE * PARTS + marked.group(1).length();
    }

    /** Why Muster cannot limit a broker, apart from the right to alter configs; null if it can. `configs` is null if they are unknown. */
    static String obstacle(int broker, Config configs) {
        if (configs == null) return "the broker has not reported its configs, which needs DescribeConfigs on the cluster";
        return isForeign(configs) ? "another tool has set " + Lease.CONFIG : REJECTIONS.getOrDefault(broker, Cached.unknown()).get();
    }

    private static boolean isForeign(Config configs) {
        return rate(configs) == null && configs.get(Lease.CONFIG) != null && configs.get(Lease.CONFIG).synonyms().stream()
            .anyMatch(each -> ThrottleSettings.isInForce(each.source()) && !Lease.isLease(each.value()));
    }

    /** Sets the limit, or removes it for a null rate. It does nothing if Kafka forbids that, or if another tool has set one. */
    static void set(Connection connection, int broker, Long rate) throws IOException, InterruptedException, ExecutionException {
        try {
            Config configs = BrokerConfigs.read(connection.admin(), broker);
            if (isForeign(configs) || Objects.equals(rate, rate(configs))) return;
            String value = rate == null ? null : "0".repeat(ZEROS + (int) (rate % PARTS)) + Math.max(1, rate / PARTS) * SHARE;
            BrokerConfigs.write(connection.admin(), broker, Lease.CONFIG, value);
            REJECTIONS.remove(broker);
        } catch (ExecutionException problem) {
            if (problem.getCause() instanceof RetriableException) throw problem;
            if (problem.getCause() instanceof ClusterAuthorizationException) return;
            REJECTIONS.put(broker, new Cached<>("Kafka rejected a throttle: " + connection.explain(problem), REJECTION_SECONDS));
        }
    }

    /** Removes Muster's limit from the brokers that have no future replica. Returns false if one keeps it. */
    static boolean removeIdle(Admin admin, Set<Integer> brokers)
        throws IOException, InterruptedException, ExecutionException, TimeoutException {
        boolean areGone = true;
        for (Map.Entry<Integer, Config> each : BrokerConfigs.read(admin, brokers).entrySet()) {
            if (rate(each.getValue()) == null) continue;
            if (Layout.read(admin, each.getKey()).future.isEmpty()) BrokerConfigs.write(admin, each.getKey(), Lease.CONFIG, null);
            else areGone = false;
        }
        return areGone;
    }
}
