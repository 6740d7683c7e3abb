package muster.kafka;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** What a request's `throttle` asks for: one rate for the copies that the own broker sends of some partitions. */
final class Throttle {
    final long rate;
    final boolean isPaused;
    final Set<TopicPartition> partitions;

    private Throttle(long rate, boolean isPaused, Set<TopicPartition> partitions) {
        this.rate = rate;
        this.isPaused = isPaused;
        this.partitions = partitions;
    }

    /** Null if the request asks for none. */
    static Throttle of(Map<String, Object> request) {
        if (request.get("throttle") == null) return null;
        Map<String, Object> throttle = Json.asObject(request.get("throttle"));
        Object rate = throttle.get("bytesPerSecond");
        if (!(rate instanceof Long) || (Long) rate < 1) throw new IllegalArgumentException("expected \"bytesPerSecond\" above 0");
        return new Throttle(
            Math.min((Long) rate, 1L << 50), Boolean.TRUE.equals(throttle.get("pause")),
            Json.objects(throttle.get("groups")).stream().map(Changes::partition).collect(Collectors.toSet()));
    }

    Set<ThrottleSettings.Entry> entries(int own) {
        return partitions.stream().map(partition -> new ThrottleSettings.Entry(partition, own)).collect(Collectors.toSet());
    }

    /** The broker and the topics that have to be read before ``add``. */
    Set<ConfigResource> resources(int own) {
        Set<ConfigResource> resources = new HashSet<>(Set.of(ThrottleSettings.broker(own)));
        partitions.forEach(partition -> resources.add(ThrottleSettings.topic(partition.topic())));
        return resources;
    }

    /** Adds what Kafka's settings lack, with the {@link Allowance} `value`. */
    void add(ThrottleSettings.Edits edits, ThrottleSettings settings, int own, long value) {
        if (partitions.isEmpty()) return;
        long marked = ThrottleSettings.marked(value);
        if (settings.rates().getOrDefault(own, 0L) != marked) edits.setRate(own, marked);
        Set<ThrottleSettings.Entry> missing = entries(own);
        missing.removeAll(settings.entries());
        edits.change(missing, AlterConfigOp.OpType.APPEND);
    }

    /** Sets it before reassignments begin. A failure does not hold them up: the looks try again, and report a refusal. */
    void set(Admin admin, int own) throws InterruptedException {
        ThrottleSettings settings = new ThrottleSettings();
        Set<ConfigResource> known = settings.read(admin, resources(own));
        if (!known.contains(ThrottleSettings.broker(own)) || settings.foreign(own) != null) return;
        ThrottleSettings.Edits edits = new ThrottleSettings.Edits();
        add(edits, settings, own, settings.rates().getOrDefault(own, Allowance.first(rate)));
        edits.send(admin, known);
    }
}
