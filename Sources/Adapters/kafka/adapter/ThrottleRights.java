package muster.kafka;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;

/** Whether the adapter's user may set throttles. Kafka lists a user's rights; an attempt would leave a denial in its audit log. */
final class ThrottleRights {
    private static final long GOOD_FOR = TimeUnit.MINUTES.toNanos(5);
    /** How long the cluster's answer is used while Kafka gives no new one. */
    private static final int GRACE_SECONDS = 600;
    /** How many topics one look asks for. */
    private static final int AT_ONCE = 1000;

    private Cached<Boolean> hasCluster = Cached.unknown();
    private final Set<String> answered = new HashSet<>();
    private final Set<String> denied = new TreeSet<>();
    /** What Kafka has said to a change since `last`. A policy can refuse what the ACLs allow. */
    private String refusal;
    private long last = Clock.now() - GOOD_FOR;

    /** Asks for new topics, and from time to time for all. */
    void read(Admin admin, Set<String> topics, boolean isFresh) throws InterruptedException {
        long deadline = Looks.deadline(Looks.PATIENCE_SECONDS);
        if (isFresh || Clock.now() - last >= GOOD_FOR) readCluster(admin, deadline);
        answered.retainAll(topics);
        denied.retainAll(topics);
        List<String> due = topics.stream().filter(topic -> !answered.contains(topic)).limit(AT_ONCE).collect(Collectors.toList());
        if (due.isEmpty() || !Boolean.TRUE.equals(hasCluster.get())) return;
        DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        for (Map.Entry<String, KafkaFuture<TopicDescription>> answer : admin.describeTopics(due, options).topicNameValues().entrySet()) {
            try {
                TopicDescription topic = answer.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (allow(topic.authorizedOperations())) denied.remove(answer.getKey());
                else denied.add(answer.getKey());
            } catch (ExecutionException | TimeoutException problem) {
                // It is not asked for again before the others: a change would show a missing right, too.
            }
            answered.add(answer.getKey());
        }
    }

    /** Asks for all topics, however many there are. */
    void readAll(Admin admin, Set<String> topics) throws InterruptedException {
        for (int asked = 0; asked <= topics.size(); asked += AT_ONCE) read(admin, topics, asked == 0);
    }

    private void readCluster(Admin admin, long deadline) throws InterruptedException {
        try {
            Set<AclOperation> granted = admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            hasCluster = new Cached<>(allow(granted), GRACE_SECONDS);
        } catch (ExecutionException | TimeoutException problem) {
            return;
        }
        answered.clear();
        refusal = null;
        last = Clock.now();
    }

    private static boolean allow(Set<AclOperation> granted) { return granted == null || granted.contains(AclOperation.ALTER_CONFIGS); }

    void refused(String reason) {
        refusal = reason;
        last = Clock.now();
    }

    /** Whether a change is worth an attempt. Throttles are also removed while the right is missing for other topics. */
    boolean mayWrite() { return Boolean.TRUE.equals(hasCluster.get()) && refusal == null; }

    /** Why no throttle can be set; null if one can. */
    String obstacle() {
        if (hasCluster.hasExpired()) return "Kafka has not listed the user's permissions";
        if (!hasCluster.value) return "grant the adapter's user AlterConfigs on the cluster";
        if (!denied.isEmpty()) return "grant the adapter's user AlterConfigs on " + Minimums.some(denied);
        return refusal == null ? null : "Kafka rejected a throttle: " + refusal;
    }
}
