package muster.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Says what is: every partition of the cluster, as the brokers that are there see it. */
final class Looks {
    /** Changes that one request may ask for. Kafka begins them with one call. */
    static final int BATCH = 1000;
    /** How long a look waits for an answer that it can do without, such as the controller's. */
    static final int PATIENCE_SECONDS = 2;
    /**
     * How long looks go on without the controller. The client asks it through any broker, which may be cut off itself. Kafka fences
     * such a broker after 9 s, and the client forgets it within 5 s more.
     */
    private static final long GRACE = TimeUnit.SECONDS.toNanos(15);

    private final Connection connection;
    private final Disks disks = new Disks();
    private final HiddenTopics hidden = new HiddenTopics();
    private final Writes writes = new Writes();
    private final Rules rules;
    private final Throttles throttles;
    /** The partitions that are being reassigned, by Muster or by other tools; null until the controller has answered. */
    private Map<TopicPartition, PartitionReassignment> moving;
    /** Since when the controller has not answered; null if it answered the last look. */
    private Long silentSince;
    /** How many replicas each partition had, apart from those that come or go. */
    private Map<TopicPartition, Integer> factors = Map.of();

    Looks(Connection connection) {
        this.connection = connection;
        rules = new Rules(connection);
        throttles = new Throttles(connection);
        rules.minimums().share(throttles.settings()::take);
    }

    /** Answers a look. An agent refuses the keys of a later `contract` than its own. `throttle` may be null. */
    Map<String, Object> look(long contract, boolean isFresh, Throttle throttle) throws Exception {
        Admin admin = connection.admin();
        KafkaFuture<Set<String>> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names();
        List<Node> brokers = connection.brokers();
        Node node = connection.own(brokers);
        int own = node.id();
        Set<Integer> alive = new HashSet<>(numbers(brokers));
        Map<TopicPartition, TopicPartitionInfo> partitions = partitions(admin, topics.get());
        disks.read(admin, own, partitions);
        if (contract >= 3) {
            rules.readCluster(admin);
            rules.minimums().read(admin, topics.get(), alive, isFresh);
        }
        if (contract >= 4) writes.read(admin, own, partitions, disks);
        throttles.allowance().read(admin, own, throttle, partitions, alive);
        // The last questions: without a controller, its broker answers nothing else on this connection until that has timed out.
        readReassignments(admin);
        if (contract >= 3) rules.controllers().read(admin, silentSince == null);
        if (contract >= 4 && silentSince == null) throttles.keep(admin, own, throttle, copies(partitions), topics.get(), alive, isFresh);

        Map<TopicPartition, Integer> factors = new HashMap<>();
        List<Object> groups = new ArrayList<>();
        partitions.forEach((partition, info) -> {
            List<Integer> replicas = numbers(info.replicas());
            List<Integer> goal = goal(partition, replicas);
            factors.put(partition, moving.containsKey(partition) ? goal.size() : replicas.size());
            Map<String, Object> group = group(partition, info, goal);
            if (moving.containsKey(partition) || goal.size() < replicas.size()) group.put("becomes", names(goal));
            Long bytes = disks.size(partition, info);
            if (bytes != null) group.put("bytes", bytes);
            Set<Integer> whole = new HashSet<>(numbers(info.isr()));
            if (contract >= 4 && whole.contains(own)) group.put("written", writes.written(partition));
            Map<String, Object> members = Json.object();
            for (int replica : replicas) {
                Long lag = null;
                if (alive.contains(replica)) lag = whole.contains(replica) ? 0 : disks.lag(partition, info, replica);
                members.put(Integer.toString(replica), lag);
            }
            group.put("members", members);
            Integer needs = contract >= 3 ? rules.minimums().needs(partition.topic(), replicas) : null;
            if (needs != null) group.put("needs", needs);
            if (contract >= 3 && disks.hasFailed(partition, replicas)) {
                members.put(node.idString(), null);
                group.put("failed", List.of(node.idString()));
            }
            groups.add(group);
        });
        this.factors = factors;
        Map<String, Object> answer = Json.object("node", Integer.toString(own), "batch", BATCH, "groups", groups);
        if (disks.volumes().areCordoned()) answer.put("drained", true);
        if (contract < 2) return answer;
        answer.put("cancels", true);
        answer.put("relays", true);
        long count = hidden.count(admin, disks.held(), topics.get());
        if (count > 0) answer.put("hidden", count);
        if (contract >= 3) rules.add(answer, node, disks.volumes(), hidden.names());
        if (contract >= 4) answer.put("throttles", throttles.arePossible());
        return answer;
    }

    /** The partitions that are being reassigned, each with the broker that sends its copies. */
    private Set<ThrottleSettings.Entry> copies(Map<TopicPartition, TopicPartitionInfo> partitions) {
        return moving.keySet().stream().filter(partition -> partitions.containsKey(partition) && hasLeader(partitions.get(partition)))
            .map(partition -> new ThrottleSettings.Entry(partition, partitions.get(partition).leader().id())).collect(Collectors.toSet());
    }

    /** The keys that every group has, apart from `members`. */
    static Map<String, Object> group(TopicPartition partition, TopicPartitionInfo info, List<Integer> goal) {
        return Json.object(
            "key", List.of(partition.topic()), "partition", partition.partition(), "wants", goal.size(), "votes", "none",
            "leader", hasLeader(info) ? info.leader().idString() : null, "prefers", goal.get(0).toString());
    }

    /** The replicas that a partition will have, the preferred leader first. */
    private List<Integer> goal(TopicPartition partition, List<Integer> replicas) {
        PartitionReassignment change = moving.get(partition);
        if (change != null) return goal(change);
        // The broker that was asked may hear later than the controller that a move has ended. Replicas that go are the last ones.
        int factor = factors.getOrDefault(partition, replicas.size());
        return replicas.subList(0, Math.min(factor, replicas.size()));
    }

    static List<Integer> goal(PartitionReassignment change) {
        return change.replicas().stream().filter(replica -> !change.removingReplicas().contains(replica)).collect(Collectors.toList());
    }

    /**
     * Asks for the reassignments under way. A broker passes this question on to the controller.
     *
     * <p>A broker that does not reach the controller describes partitions from stale metadata. So the looks soon fail then.
     */
    private void readReassignments(Admin admin) throws Exception {
        long began = System.nanoTime();
        try {
            moving = admin.listPartitionReassignments().reassignments().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            silentSince = null;
        } catch (TimeoutException | ExecutionException problem) {
            if (problem instanceof ExecutionException && !(problem.getCause() instanceof RetriableException)) throw problem;
            if (silentSince == null) silentSince = began;
            if (moving == null || System.nanoTime() - silentSince > GRACE) {
                throw new IOException("the broker does not reach Kafka's controller");
            }
        }
    }

    /** The partitions of topics, in an order that stays. */
    static Map<TopicPartition, TopicPartitionInfo> partitions(Admin admin, Collection<String> topics) throws Exception {
        Map<TopicPartition, TopicPartitionInfo> partitions =
            new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        for (Map.Entry<String, KafkaFuture<TopicDescription>> topic : admin.describeTopics(topics).topicNameValues().entrySet()) {
            try {
                for (TopicPartitionInfo info : topic.getValue().get().partitions()) {
                    partitions.put(new TopicPartition(topic.getKey(), info.partition()), info);
                }
            } catch (ExecutionException problem) {
                // It was deleted meanwhile.
                if (!(problem.getCause() instanceof UnknownTopicOrPartitionException)) throw problem;
            }
        }
        return partitions;
    }

    static long deadline(int seconds) { return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds); }

    static boolean hasLeader(TopicPartitionInfo info) { return info.leader() != null && !info.leader().isEmpty(); }

    static List<Integer> numbers(Collection<Node> nodes) { return nodes.stream().map(Node::id).collect(Collectors.toList()); }

    static List<String> names(List<Integer> replicas) {
        return replicas.stream().map(String::valueOf).collect(Collectors.toList());
    }
}
