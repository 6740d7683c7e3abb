package muster.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterReplicaLogDirsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Serves one `disks` request: moves between the disks of a broker, with their throttle and cordons. It stops at the first refusal. */
final class DiskMoves {
    private final Connection connection;
    private final Admin admin;
    private final int broker;
    /** Null if the throttle is to be removed. */
    private final Long rate;
    private final Map<TopicPartition, String> targets = new HashMap<>();
    private final List<String> cordon, uncordon;
    /** Whether the polls tell of cordons that Kafka would ignore. An agent would remember a refusal after `log.dirs` is corrected. */
    private final boolean pollsAdvise;

    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        Refusal(String reason) { super(reason); }
    }

    DiskMoves(Connection connection, Map<String, Object> request, boolean isForAgent) throws IOException {
        pollsAdvise = isForAgent && (Long) request.getOrDefault("contract", 0L) >= 10;
        this.connection = connection;
        admin = connection.admin();
        broker = Integer.parseInt(text(request.get("node")));
        Object wish = request.get("rate");
        if (wish != null && (!(wish instanceof Long) || (Long) wish < 1)) throw new IllegalArgumentException("expected a \"rate\" above 0");
        rate = wish == null ? null : Math.min((Long) wish, DiskReport.LARGEST);
        Json.objects(request.getOrDefault("moves", List.of())).forEach(move -> targets.put(Changes.partition(move), text(move.get("to"))));
        cordon = texts(request.getOrDefault("cordon", List.of()));
        uncordon = texts(request.getOrDefault("uncordon", List.of()));
    }

    private static String text(Object value) {
        if (value instanceof String) return (String) value;
        throw new IllegalArgumentException("expected strings for \"node\" and for paths");
    }

    private static List<String> texts(Object list) { return Json.asList(list).stream().map(DiskMoves::text).collect(Collectors.toList()); }

    Map<String, Object> answer() throws Exception {
        DiskCordons.LOCK.lock();
        try {
            // The client would wait for such a broker until its timeout.
            if (!Looks.numbers(connection.brokers()).contains(broker)) throw new Refusal("broker " + broker + " is offline");
            changeCordons(uncordon, false);
            if (rate != null) DiskThrottle.set(connection, broker, rate);
            if (!targets.isEmpty()) move();
            changeCordons(cordon, true);
            if (rate == null) DiskThrottle.set(connection, broker, null);
            return Map.of();
        } catch (Refusal refusal) {
            return Map.of("refused", refusal.getMessage());
        } catch (ExecutionException problem) {
            if (problem.getCause() instanceof RetriableException) throw problem;
            return Map.of("refused", connection.explain(problem));
        } finally {
            DiskCordons.LOCK.unlock();
        }
    }

    private void changeCordons(List<String> paths, boolean cordons) throws Exception {
        if (paths.isEmpty()) return;
        try {
            DiskCordons present = new DiskCordons(admin, broker);
            if (!present.areSupported()) throw new Refusal("cordoning a disk needs Kafka 4.3");
            List<String> closed = new ArrayList<>(paths);
            if (pollsAdvise) closed.removeIf(present.list()::isMisspelled);
            Optional<String> failure = cordons ? present.cordon(closed) : present.uncordon(paths);
            if (failure.isPresent()) throw new Refusal(failure.get());
        } catch (ExecutionException problem) {
            if (!(problem.getCause() instanceof ClusterAuthorizationException)) throw problem;
            throw new Refusal("cordoning a disk needs DescribeConfigs and AlterConfigs on the cluster");
        }
    }

    private void move() throws Exception {
        Volumes volumes = new Volumes();
        volumes.take(admin, broker, admin.describeLogDirs(List.of(broker)).descriptions().get(broker).get());
        BrokerConfigs.read(admin, List.of(broker)).values().forEach(volumes::take);
        Layout layout = volumes.layout();
        Map<TopicPartitionReplica, String> moves = new HashMap<>(), cancels = new HashMap<>();
        for (Map.Entry<TopicPartition, String> target : targets.entrySet()) {
            TopicPartition partition = target.getKey();
            String path = target.getValue();
            Integer to = layout.paths.indexOf(path), from = layout.current.get(partition);
            if (to < 0) throw new Refusal("broker " + broker + " cannot move replicas to " + path + ": it is not one of several disks");
            // For a replica that is gone, Kafka would remember the directory.
            if (from == null || to.equals(layout.future.getOrDefault(partition, from))) continue;
            if (volumes.failed().contains(path)) throw new Refusal("disk " + path + " of broker " + broker + " has failed");
            if (!to.equals(from) && volumes.isCordoned(path)) throw new Refusal("disk " + path + " of broker " + broker + " is cordoned");
            (to.equals(from) ? cancels : moves).put(new TopicPartitionReplica(partition.topic(), partition.partition(), broker), path);
        }
        cancel(admin, broker, cancels, volumes::isCordoned);
        send(admin, broker, moves);
    }

    /** Cancels moves by sending their replicas to the directories that they are in. Kafka refuses a cordoned one even for that. */
    static void cancel(Admin admin, int broker, Map<TopicPartitionReplica, String> sources, Predicate<String> isCordoned) throws Exception {
        List<String> lifted = sources.values().stream().filter(isCordoned).collect(Collectors.toList());
        if (lifted.isEmpty()) {
            send(admin, broker, sources);
            return;
        }
        DiskCordons.LOCK.lock();
        try {
            DiskCordons cordons = new DiskCordons(admin, broker);
            try {
                cordons.uncordon(lifted);
                send(admin, broker, sources);
            } finally {
                cordons.restore();
            }
        } finally {
            DiskCordons.LOCK.unlock();
        }
    }

    private static void send(Admin admin, int broker, Map<TopicPartitionReplica, String> moves)
        throws InterruptedException, ExecutionException, Refusal {
        if (moves.isEmpty()) return;
        for (KafkaFuture<Void> result : admin.alterReplicaLogDirs(moves, new AlterReplicaLogDirsOptions()).values().values()) {
            try {
                result.get();
            } catch (ExecutionException problem) {
                Throwable cause = problem.getCause();
                if (cause instanceof KafkaStorageException) throw new Refusal("a failed disk blocks all moves within broker " + broker);
                if (!(cause instanceof ReplicaNotAvailableException || cause instanceof UnknownTopicOrPartitionException)) throw problem;
            }
        }
    }
}
