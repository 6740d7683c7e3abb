package muster.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** What a look says about one partition. Most are as in the look before, and keep their text. */
final class Group {
    final TopicPartition partition;
    private final TopicPartitionInfo info;
    private final List<Integer> replicas, goal;
    private final boolean isMoving;
    /** For each replica; null if it is not reached. */
    final List<Long> lags = new ArrayList<>();
    /** Null if they are not known. */
    Long bytes, written;
    /** The size of the local replica while it is outside the ISR; else null. */
    Long stored;
    Integer needs;
    boolean copyStopsWrites;
    /** How many replicas it should have. */
    int wants;
    /** Since when it has looked like a move that has ended, by `Clock`; null if it does not. */
    Long lateSince;
    /** Whether the own broker's replica lies in a failed directory. */
    boolean hasFailed;
    /** Whether the agent reads the order of the replicas. */
    boolean showsOrder;
    private Json.Text text;

    Group(TopicPartition partition, TopicPartitionInfo info, List<Integer> replicas, List<Integer> goal, boolean isMoving) {
        this.partition = partition;
        this.info = info;
        this.replicas = replicas;
        this.goal = goal;
        this.isMoving = isMoving;
    }

    /** The keys that every group has, apart from `members`. */
    static Map<String, Object> heading(TopicPartition partition, TopicPartitionInfo info, List<Integer> goal, int wants) {
        return Json.object(
            "key", List.of(partition.topic()), "partition", partition.partition(), "wants", wants, "votes", "none",
            "leader", Looks.hasLeader(info) ? info.leader().idString() : null, "prefers", goal.get(0).toString());
    }

    /** The keys that name it. */
    Map<String, Object> name() { return Json.object("key", List.of(partition.topic()), "partition", partition.partition()); }

    /** How many replicas it has, apart from those that come or go. */
    int factor() { return goal.size(); }

    /** Whether an earlier group of this partition, which may be null, has the same text. */
    boolean isLike(Group other) {
        return other != null && !hasFailed && !other.hasFailed && isMoving == other.isMoving
            && Objects.equals(info.leader(), other.info.leader()) && replicas.equals(other.replicas) && goal.equals(other.goal)
            && wants == other.wants && showsOrder == other.showsOrder
            && lags.equals(other.lags) && Objects.equals(bytes, other.bytes) && Objects.equals(written, other.written)
            && Objects.equals(stored, other.stored) && Objects.equals(needs, other.needs) && copyStopsWrites == other.copyStopsWrites;
    }

    Json.Text text(int own) {
        if (text != null) return text;
        Map<String, Object> group = heading(partition, info, goal, wants), members = Json.object();
        if (isMoving || goal.size() < replicas.size()) group.put("becomes", Looks.names(goal));
        if (bytes != null) group.put("bytes", bytes);
        if (stored != null) group.put("stored", stored);
        if (written != null) group.put("written", written);
        for (int place = 0; place < replicas.size(); place++) members.put(replicas.get(place).toString(), lags.get(place));
        group.put("members", members);
        if (showsOrder) group.put("order", Looks.names(replicas));
        if (needs != null) group.put("needs", needs);
        if (copyStopsWrites) group.put("copyStopsWrites", true);
        if (hasFailed) group.put("failed", List.of(Integer.toString(own)));
        text = new Json.Text(group);
        return text;
    }
}
