package muster.kafka;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Answers `check`: whether the adapter's user has every right that looks and moves need. It changes nothing. */
final class Rights {
    private Rights() {}

    static Map<String, Object> check(Connection connection) throws Exception {
        Map<String, Object> answer = Json.object("problems", problems(connection));
        List<String> warnings = warnings(connection.admin());
        if (!warnings.isEmpty()) answer.put("warnings", warnings);
        return answer;
    }

    /** The missing rights that moves can do without. */
    private static List<String> warnings(Admin admin) throws Exception {
        List<String> warnings = new ArrayList<>();
        ThrottleRights throttles = new ThrottleRights();
        throttles.readAll(admin, admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get());
        if (throttles.obstacle() != null) warnings.add("reassignments will not be throttled: " + throttles.obstacle());
        if (lacks(admin, AclOperation.DESCRIBE_CONFIGS)) {
            warnings.add("'muster roll' cannot tell a restart from a hang: grant the adapter's user DescribeConfigs on the cluster");
        }
        return warnings;
    }

    private static boolean lacks(Admin admin, AclOperation onCluster) throws Exception {
        Set<AclOperation> granted =
            admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true)).authorizedOperations().get();
        return granted != null && !granted.contains(onCluster);
    }

    private static List<String> problems(Connection connection) throws Exception {
        Admin admin = connection.admin();
        Set<String> listed = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        List<Integer> brokers = Looks.numbers(connection.brokers());
        HiddenTopics hidden = new HiddenTopics();
        Minimums minimums = new Minimums();
        if (!connection.isRedpanda()) {
            hidden.count(admin, replicas(admin, brokers), listed);
            minimums.read(admin, listed, Set.of(), true);
        }
        return problems(connection, hidden, minimums);
    }

    /** The same, once the topics and their settings were read. */
    static List<String> problems(Connection connection, HiddenTopics hidden, Minimums minimums) throws Exception {
        if (connection.isRedpanda()) return List.of(Changes.REDPANDA);
        List<String> problems = new ArrayList<>();
        if (lacks(connection.admin(), AclOperation.ALTER)) {
            problems.add("Kafka will reject every reassignment: grant the adapter's user Alter on the cluster");
        }
        if (!hidden.names().isEmpty()) {
            problems.add("ACLs hide " + Minimums.some(hidden.names()) + ": grant the adapter's user Describe on all topics");
        }
        if (!minimums.denied().isEmpty()) {
            problems.add(
                "ACLs hide min.insync.replicas of " + Minimums.some(minimums.denied())
                    + ": grant the adapter's user DescribeConfigs on all topics");
        }
        return problems;
    }

    /** The replicas on the disks of all brokers: a new broker holds none yet of the topics that will be hidden from it. */
    private static Set<TopicPartition> replicas(Admin admin, List<Integer> brokers) throws InterruptedException {
        Set<TopicPartition> replicas = new HashSet<>();
        long deadline = Looks.deadline(Looks.PATIENCE_SECONDS);
        for (KafkaFuture<Map<String, LogDirDescription>> answer : admin.describeLogDirs(brokers).descriptions().values()) {
            try {
                replicas.addAll(Disks.replicas(answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)).keySet());
            } catch (ExecutionException | TimeoutException problem) {
                // A broker that is down is no fault of this host's settings.
            }
        }
        return replicas;
    }
}
