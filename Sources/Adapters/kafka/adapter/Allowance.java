package muster.kafka;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Turns the rate at which a broker's copies should advance into the value for Kafka's throttle.
 *
 * <p>Kafka limits the mean of the last ten to twelve seconds. After a pause it sends the bytes of all these seconds at once, and repeats
 * that burst whenever it leaves the window. So the value permits what was copied within the window, and what a token bucket holds.
 *
 * <p>Kafka never holds back a follower in sync, but charges its traffic to the throttle. So the value includes that traffic, and
 * the {@link Surcharge} of the copies.
 *
 * <p>Any value stays if Muster is killed. So none is below {@link #lowest}, not even that of a pause.
 */
final class Allowance {
    private static final long WINDOW_SECONDS = 10;
    /** For so long the traffic to followers must have lasted, to be expected until the next look. */
    private static final long STEADY_SECONDS = 5;
    /** The largest credit, and the largest debt. */
    private static final long LONGEST_SECONDS = 3;
    /** Kafka also charges the headers of responses, which no log shows. So much further credit makes up for those to followers. */
    private static final long HEADER_SECONDS = 4;
    /** The default of `replica.fetch.response.max.bytes`. Kafka sends a whole response at any rate, so that debt always counts. */
    private static final long RESPONSE_BYTES = 10 << 20;
    /**
     * How much of the replicas that the last look did not measure counts as sent, in seconds of the rate. A new copy cannot have got more.
     * The rest was there before, as after a restart or a change of the leader or the ISR, and Kafka's window does not hold it.
     */
    private static final long UNMEASURED_SECONDS = 2;

    /** Gives the logs of some brokers, and leaves out those that do not respond. */
    interface Logs {
        Map<Integer, Map<TopicPartition, ReplicaInfo>> of(Set<Integer> brokers) throws InterruptedException;
    }

    /** What was sent between two looks: to copies, and to followers in sync. */
    private static final class Sample {
        final long end, copied, followed;
        final double seconds;
        /** Whether there were no earlier sizes to compare with. */
        final boolean isFirst;

        Sample(double seconds, long copied, long followed, boolean isFirst) {
            end = Clock.now();
            this.isFirst = isFirst;
            this.seconds = Math.max(0.001, seconds);
            this.copied = copied;
            this.followed = followed;
        }
    }

    /** The sizes of the throttled partitions at the last look, by broker. */
    private Map<Integer, Map<TopicPartition, Long>> sizes = Map.of();
    /** The copies that were under way then, by their receivers. */
    private final Map<Integer, Set<TopicPartition>> lacking = new HashMap<>();
    private final Deque<Sample> sent = new ArrayDeque<>();
    private final Surcharge surcharge = new Surcharge();
    private final Demand demand = new Demand();

    /** The bucket, in seconds of the rate. It holds one second, or a few if looks take long. Negative: too much was sent. */
    private double credit = 1, usualCredit = 1, headerCredit;
    /** The bytes per second that the value has for followers in sync. */
    private long forFollowers;
    /** All bytes that throttled copies have gained, and that were written to their partitions. */
    private long allCopied, allWritten;

    /** The value if nothing was sent lately. */
    static long first(long rate) { return rate / WINDOW_SECONDS; }

    /** Kafka's window is full already, with so many bytes per second for copies and for followers. */
    void inherit(long copied, long followed) {
        long seconds = WINDOW_SECONDS + 2;
        sent.add(new Sample(seconds, copied * seconds, followed * seconds, false));
    }

    /** The value now. One that is nearly the plain one is that, so that it need not be written again and again. */
    long value(long rate) {
        double saved = sizes.isEmpty() ? 1 : Math.min(usualCredit + headerCredit, credit + age());
        long bytes = sum(WINDOW_SECONDS + 1, each -> each.copied), value = first((long) (rate * saved) + bytes);
        // While the window holds the bytes of a higher rate, the present one would stop the copies altogether.
        boolean isSteady = value > rate - rate / 32 && bytes <= rate * (WINDOW_SECONDS + 2) && saved <= usualCredit;
        long wanted = plain(rate) - rate + (long) (surcharge.factor() * (isSteady ? rate : Math.max(first(rate), value)));
        return Math.max(wanted, lowest(rate));
    }

    /**
     * The lowest value at which replicas still catch up. It also pauses faster copies, because Kafka sends nothing while the mean of its
     * window is higher.
     */
    long lowest(long rate) {
        long followed = plain(rate) - rate;
        return Math.max(followed + first(rate), Math.min(followed + rate / 2, demand.bytesPerSecond()));
    }

    /** The value for a follower, whose window is empty if it becomes the leader. */
    long standby(long rate) { return Math.max(first(rate), Math.min(rate / 3, demand.bytesPerSecond())); }

    /** The value that keeps the rate on average, if no one adjusts it. */
    long plain(long rate) {
        long followed = followed();
        if (followed == 0 || Math.abs(followed - forFollowers) > rate / 16) forFollowers = followed;
        return rate + forFollowers;
    }

    /** The mean rate to followers that Kafka's window will have halfway to the next look. A burst of writes is not expected to go on. */
    private long followed() {
        if (sent.isEmpty()) return 0;
        double steady = sent.stream().filter(each -> !each.isFirst && Clock.now() - each.end < STEADY_SECONDS * 1e9)
            .mapToDouble(each -> each.followed / each.seconds).min().orElse(0);
        double window = WINDOW_SECONDS + 1, ahead = Math.min(1, sent.getLast().seconds / 2);
        return (long) ((sum(window - ahead, each -> each.followed) + steady * (age() + ahead)) / window);
    }

    /** The seconds since the last look. */
    private double age() { return sent.isEmpty() ? 0 : (Clock.now() - sent.getLast().end) / 1e9; }

    private long sum(double seconds, ToLongFunction<Sample> bytes) {
        long now = Clock.now();
        return sent.stream().mapToLong(each -> {
            double share = (seconds - (now - each.end) / 1e9) / each.seconds;
            return (long) (bytes.applyAsLong(each) * Math.max(0, Math.min(1, share)));
        }).sum();
    }

    /** Asks Kafka for logs. */
    static Logs logs(Admin admin) {
        return brokers -> {
            Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = new HashMap<>();
            long deadline = Looks.deadline(1);
            for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> answer :
                admin.describeLogDirs(brokers).descriptions().entrySet()) {
                try {
                    logs.put(answer.getKey(), Disks.replicas(answer.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)));
                } catch (ExecutionException | TimeoutException problem) {
                    // The next look measures what it has gained.
                }
            }
            return logs;
        };
    }

    /** Measures what the broker `own` has sent under a throttle, which may be null. */
    void read(Logs source, int own, Throttle throttle, Map<TopicPartition, TopicPartitionInfo> partitions, Set<Integer> alive)
        throws InterruptedException {
        Set<TopicPartition> throttled = throttle == null ? Set.of() : throttle.partitions;
        if (throttled.isEmpty() && lacking.isEmpty()) {
            sizes = Map.of();
            credit = 1;
            demand.note(Map.of(), partitions);
            return;
        }
        Map<Integer, Set<TopicPartition>> watched = new HashMap<>(Map.of(own, new HashSet<>(throttled)));
        // A copy that has ended since the last look has sent its rest.
        lacking.forEach((broker, copies) -> watched.putIfAbsent(broker, new HashSet<>(copies)));
        lacking.clear();
        for (TopicPartition partition : throttled) {
            if (!partitions.containsKey(partition)) continue;
            for (int broker : copiers(partitions.get(partition))) {
                watched.computeIfAbsent(broker, each -> new HashSet<>()).add(partition);
                lacking.computeIfAbsent(broker, each -> new HashSet<>()).add(partition);
            }
        }
        watched.keySet().retainAll(alive);
        Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = source.of(watched.keySet());
        Map<Integer, Map<TopicPartition, Long>> found = new HashMap<>();
        long copied = 0, followed = 0, unmeasured = 0;
        for (int broker : watched.keySet()) {
            Map<TopicPartition, Long> before = sizes.getOrDefault(broker, Map.of()), now = new HashMap<>();
            found.put(broker, logs.containsKey(broker) ? now : before);
            for (TopicPartition partition : watched.get(broker)) {
                TopicPartitionInfo info = partitions.get(partition);
                ReplicaInfo log = logs.getOrDefault(broker, Map.of()).get(partition);
                if (info == null || log == null) continue;
                long growth = Math.max(0, log.size() - before.getOrDefault(partition, log.size()));
                if (broker == own) {
                    allWritten += growth;
                    followed += growth * Math.max(0, info.isr().size() - 1);
                } else {
                    copied += growth;
                    if (!before.containsKey(partition)) unmeasured += log.size();
                    if (copiers(info).contains(broker)) surcharge.note(growth);
                }
                now.put(partition, log.size());
            }
        }
        if (throttle != null) copied += Math.min(unmeasured, UNMEASURED_SECONDS * throttle.rate);
        double pause = sizes.isEmpty() || sent.isEmpty() ? 1 : age();
        allCopied += copied;
        sent.removeIf(each -> Clock.now() - each.end > (WINDOW_SECONDS + 1) * 1e9);
        if (sent.stream().allMatch(each -> each.copied == 0)) surcharge.reset();
        sent.add(new Sample(pause, copied, followed, sizes.isEmpty()));
        sizes = found;
        demand.note(found.getOrDefault(own, Map.of()), partitions);
        if (throttle != null) charge(copied, pause, throttle.rate);
    }

    private void charge(long bytes, double seconds, double rate) {
        usualCredit = Math.max(1, Math.min(LONGEST_SECONDS, Math.floor(seconds * 1.5)));
        headerCredit = Math.min(HEADER_SECONDS, sum(WINDOW_SECONDS, each -> each.followed) / rate);
        double mostDebt = Math.max(LONGEST_SECONDS, RESPONSE_BYTES / rate);
        double balance = credit + seconds - bytes / rate;
        credit = Math.max(-mostDebt, Math.min(usualCredit + headerCredit, balance));
        if (balance > credit) surcharge.raise(balance - credit);
        else surcharge.lower(-balance, seconds, rate);
    }

    /** The `flow` of a look, from which the agent decides on pauses. */
    Map<String, Object> flow() { return Json.object("copied", allCopied, "written", allWritten); }

    private static List<Integer> copiers(TopicPartitionInfo info) {
        List<Integer> copiers = new ArrayList<>(Looks.numbers(info.replicas()));
        copiers.removeAll(Looks.numbers(info.isr()));
        return copiers;
    }
}
