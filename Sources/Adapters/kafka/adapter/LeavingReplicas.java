package muster.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeReplicaLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeReplicaLogDirsResult.ReplicaLogDirInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.ClusterAuthorizationException;

/**
 * Cancels the moves between disks of replicas that are about to leave their brokers. Otherwise such a broker keeps the partition's
 * retention paused until it restarts (KAFKA-15082). That matters only if the replica returns, so no failure here stops a change.
 */
final class LeavingReplicas {
    private static final int CANCEL_SECONDS = 5, ATTEMPTS = 3;

    private final Connection connection;
    private final Admin admin;
    private final Map<Integer, List<TopicPartitionReplica>> leaving = new HashMap<>();

    LeavingReplicas(Connection connection, Admin admin) {
        this.connection = connection;
        this.admin = admin;
    }

    void add(TopicPartition partition, List<Integer> before, List<Integer> after) {
        for (int broker : before) {
            if (after.contains(broker)) continue;
            TopicPartitionReplica replica = new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
            leaving.computeIfAbsent(broker, any -> new ArrayList<>()).add(replica);
        }
    }

    /** A broker that is down loses the pause when it starts. */
    void cancelDiskMoves(Collection<Integer> alive) throws InterruptedException {
        leaving.keySet().retainAll(alive);
        // If one broker fails, the client fails the call for all. So each gets its own.
        Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> responses = new HashMap<>();
        leaving.values().forEach(replicas -> responses.putAll(describe(replicas)));
        Map<Integer, Map<TopicPartitionReplica, String>> moving = new HashMap<>();
        Looks.timely(responses).forEach((replica, info) -> {
            if (!isMoving(info)) return;
            moving.computeIfAbsent(replica.brokerId(), any -> new HashMap<>()).put(replica, info.getCurrentReplicaLogDir());
        });
        Map<Integer, Future<String>> obstacles = new HashMap<>();
        moving.forEach((broker, sources) -> obstacles.put(broker, Background.start(() -> cancel(broker, sources))));
        long deadline = Looks.deadline(CANCEL_SECONDS);
        for (int broker : obstacles.keySet()) {
            try {
                String obstacle = obstacles.get(broker).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (obstacle != null) warn(broker, obstacle);
            } catch (TimeoutException problem) {
                warn(broker, "the broker is not responding");
            } catch (ExecutionException problem) {
                boolean isDenied = problem.getCause().getCause() instanceof ClusterAuthorizationException;
                warn(broker, isDenied ? "that needs Alter and AlterConfigs on the cluster" : connection.explain(problem));
            }
        }
    }

    private Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> describe(Collection<TopicPartitionReplica> replicas) {
        DescribeReplicaLogDirsOptions options = new DescribeReplicaLogDirsOptions().timeoutMs(1000 * Looks.PATIENCE_SECONDS);
        return admin.describeReplicaLogDirs(replicas, options).values();
    }

    /** A move off a failed disk has no current replica. Kafka cannot cancel it, and that disk needs a restart anyway. */
    private static boolean isMoving(ReplicaLogDirInfo info) {
        return info.getFutureReplicaLogDir() != null && info.getCurrentReplicaLogDir() != null;
    }

    /** Returns why some moves go on; null if none does. */
    private String cancel(int broker, Map<TopicPartitionReplica, String> sources) throws Exception {
        Config settings = BrokerConfigs.read(admin, List.of(broker)).get(broker);
        // Such a move may still end before its replica leaves, and only that resumes retention.
        if (settings != null && !Versions.isAtLeast42(settings)) return "before Kafka 4.2, that leaves retention paused too (KAFKA-19458)";
        CordonList cordons = settings == null ? CordonList.UNKNOWN : new CordonList(settings);
        // If a move has just ended, its cancellation starts a move back.
        for (int attempt = 0; attempt < ATTEMPTS && !sources.isEmpty(); attempt++) {
            DiskMoves.cancel(admin, broker, sources, cordons::has);
            sources = stillMoving(sources.keySet());
        }
        return sources.isEmpty() ? null : "Kafka still lists the future replica";
    }

    private Map<TopicPartitionReplica, String> stillMoving(Collection<TopicPartitionReplica> replicas) throws Exception {
        Map<TopicPartitionReplica, String> sources = new HashMap<>();
        for (Map.Entry<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> response : describe(replicas).entrySet()) {
            ReplicaLogDirInfo info = response.getValue().get();
            if (isMoving(info)) sources.put(response.getKey(), info.getCurrentReplicaLogDir());
        }
        return sources;
    }

    private static void warn(int broker, String reason) {
        System.err.println("restart broker " + broker + " before it gets replicas back, or their retention may stay paused (KAFKA-15082). "
            + "A replica is leaving it during a move between disks, which Muster could not cancel: " + reason);
    }
}
