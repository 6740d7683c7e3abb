package muster.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** What a look says about one partition. Most are as in the look before, and keep their text. */
final class Group {
    /**
     * How long a broker may take to hear of what the controller has decided. Amid thousands of reassignments that is far longer, and
     * the new replica then seems to be out of sync.
     */
    static final long METADATA_LAG = TimeUnit.SECONDS.toNanos(2), LONGEST_METADATA_LAG = TimeUnit.SECONDS.toNanos(30);
    /** Replicas are measured at different times, so smaller differences in bytes mean nothing. */
    private static final long LEAST_DIFFERENCE = 1 << 20;

    final TopicPartition partition;
    private final TopicPartitionInfo info;
    private final List<Integer> replicas, goal;
    private final boolean isMoving;
    /** For each replica; null if it is not reached. */
    final List<Long> lags = new ArrayList<>();
    /** Null if they are not known. */
    Long bytes, written, traffic;
    /** The size of the local replica while it is outside the ISR; else null. */
    Long stored;
    Integer needs;
    boolean copyStopsWrites;
    /** How many replicas it should have. */
    private int wants;
    /** Since when it has looked like a move that has ended, by `Clock`; null if it does not. */
    private Long lateSince;
    /** The brokers whose replicas lie in failed directories. */
    List<Integer> failed = List.of();
    /** The index of each member's log directory, as far as it is reported. */
    private Map<String, Object> disks = Map.of();
    /** The sizes of the whole replicas that are much smaller than `bytes`. */
    Map<String, Object> sizes = Map.of();
    private Json.Text text;

    private Group(TopicPartition partition, TopicPartitionInfo info, List<Integer> replicas, List<Integer> goal, boolean isMoving) {
        this.partition = partition;
        this.info = info;
        this.replicas = replicas;
        this.goal = goal;
        this.isMoving = isMoving;
    }

    /**
     * @param change null if there is no reassignment.
     * @param earlier null for a partition that the last look did not show.
     */
    static Group of(TopicPartition partition, TopicPartitionInfo info, PartitionReassignment change, Group earlier) {
        List<Integer> replicas = Looks.numbers(info.replicas());
        // The broker that was asked may hear later than the controller that a move has ended. Replicas that go are the last ones.
        long lateSince = earlier == null || earlier.lateSince == null ? Clock.now() : earlier.lateSince;
        boolean isWhole = Looks.numbers(info.isr()).containsAll(replicas);
        boolean isLate = change == null && earlier != null && earlier.wants < replicas.size()
            && (earlier.factor() < replicas.size() || !isWhole)
            && Clock.now() - lateSince < (isWhole ? METADATA_LAG : LONGEST_METADATA_LAG);
        List<Integer> goal = change != null ? Looks.goal(change) : replicas;
        if (isLate) goal = replicas.subList(0, Math.min(earlier.factor(), replicas.size()));
        Group group = new Group(partition, info, replicas, goal, change != null);
        group.wants = isLate ? earlier.wants : wants(goal, change);
        if (isLate) group.lateSince = lateSince;
        return group;
    }

    /** A partition that is getting more replicas lacks none meanwhile. `change` is null if there is no reassignment. */
    private static int wants(List<Integer> goal, PartitionReassignment change) {
        return change == null ? goal.size() : Math.min(goal.size(), Math.max(1, change.replicas().size() - change.addingReplicas().size()));
    }

    /** Notes in which directory a broker holds its replica. */
    void locate(int broker, Layout layout) {
        Integer disk = layout.disk(partition);
        if (disk == null || !replicas.contains(broker)) return;
        if (disks.isEmpty()) disks = Json.object();
        disks.put(Integer.toString(broker), disk);
    }

    /** Notes the size of a replica in the ISR. With tiered storage, it may lack the old segments that the others still have. */
    void measure(int broker, long size) {
        if (bytes - size <= Math.max(bytes / 4, LEAST_DIFFERENCE)) return;
        if (sizes.isEmpty()) sizes = Json.object();
        sizes.put(Integer.toString(broker), size);
    }

    /** The keys that name it. */
    Map<String, Object> name() { return Json.object("key", List.of(partition.topic()), "partition", partition.partition()); }

    /** How many replicas it has, apart from those that come or go. */
    private int factor() { return goal.size(); }

    /** Whether it has a leader, is not changing, and has all its replicas in sync on some of these brokers. */
    boolean restsOn(Set<Integer> brokers) {
        return Looks.hasLeader(info) && !isMoving && wants == replicas.size() && brokers.containsAll(replicas)
            && lags.stream().allMatch(Long.valueOf(0)::equals);
    }

    /** Whether an earlier group of this partition, which may be null, has the same text. */
    boolean isLike(Group other) {
        return other != null && failed.equals(other.failed) && isMoving == other.isMoving
            && Objects.equals(info.leader(), other.info.leader()) && replicas.equals(other.replicas) && goal.equals(other.goal)
            && wants == other.wants && disks.equals(other.disks) && sizes.equals(other.sizes)
            && lags.equals(other.lags) && Objects.equals(bytes, other.bytes) && Objects.equals(written, other.written)
            && Objects.equals(stored, other.stored) && Objects.equals(needs, other.needs) && copyStopsWrites == other.copyStopsWrites;
    }

    Json.Text text() {
        if (text != null) return text;
        Map<String, Object> members = Json.object(), group = Json.object(
            "key", List.of(partition.topic()), "partition", partition.partition(), "wants", wants, "votes", "none",
            "leader", Looks.hasLeader(info) ? info.leader().idString() : null, "prefers", goal.get(0).toString());
        if (isMoving || goal.size() < replicas.size()) group.put("becomes", Looks.names(goal));
        if (bytes != null) group.put("bytes", bytes);
        if (stored != null) group.put("stored", stored);
        if (written != null) group.put("written", written);
        if (traffic != null) group.put("traffic", traffic);
        for (int place = 0; place < replicas.size(); place++) members.put(replicas.get(place).toString(), lags.get(place));
        group.put("members", members);
        group.put("order", Looks.names(replicas));
        if (needs != null) group.put("needs", needs);
        if (copyStopsWrites) group.put("copyStopsWrites", true);
        if (!failed.isEmpty()) group.put("failed", Looks.names(failed));
        if (!disks.isEmpty()) group.put("disks", disks);
        if (!sizes.isEmpty()) group.put("sizes", sizes);
        text = new Json.Text(group);
        return text;
    }
}
