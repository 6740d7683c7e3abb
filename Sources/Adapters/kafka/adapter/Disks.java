package muster.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** How large replicas are, and how far the own ones are behind. */
final class Disks {
    /** Sizes need not be exact: they are asked for so often, unless something is copied. */
    private static final long GOOD_FOR = TimeUnit.SECONDS.toNanos(30);
    private static final int PATIENCE_SECONDS = 2;

    private int own;
    private Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = Map.of();
    private long last = System.nanoTime() - GOOD_FOR;

    /** Asks the own broker; and if it copies partitions, also their leaders, which know how large they get. */
    void read(Admin admin, int own, Map<TopicPartition, TopicPartitionInfo> partitions) throws InterruptedException {
        this.own = own;
        Set<Integer> brokers = new HashSet<>();
        for (TopicPartitionInfo info : partitions.values()) {
            if (Looks.hasLeader(info) && isIn(Looks.numbers(info.replicas())) && !isIn(Looks.numbers(info.isr()))) {
                brokers.add(info.leader().id());
            }
        }
        if (brokers.isEmpty() && System.nanoTime() - last < GOOD_FOR) return;
        brokers.add(own);
        Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = new HashMap<>();
        Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> answers = admin.describeLogDirs(brokers).descriptions();
        for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> broker : answers.entrySet()) {
            Map<TopicPartition, ReplicaInfo> found = new HashMap<>();
            try {
                for (LogDirDescription directory : broker.getValue().get(PATIENCE_SECONDS, TimeUnit.SECONDS).values()) {
                    directory.replicaInfos().forEach((partition, log) -> {
                        if (!log.isFuture()) found.put(partition, log);
                    });
                }
            } catch (ExecutionException | TimeoutException problem) {
                // Then its sizes are unknown.
            }
            logs.put(broker.getKey(), found);
        }
        this.logs = logs;
        last = System.nanoTime();
    }

    private boolean isIn(List<Integer> replicas) { return replicas.contains(own); }

    /** The size of a whole replica; null if the own broker has none and is to get none. */
    Long size(TopicPartition partition, TopicPartitionInfo info) {
        if (!isIn(Looks.numbers(info.replicas()))) return null;
        int whole = isIn(Looks.numbers(info.isr())) || !Looks.hasLeader(info) ? own : info.leader().id();
        ReplicaInfo log = logs.getOrDefault(whole, Map.of()).get(partition);
        return log == null ? null : Long.valueOf(log.size());
    }

    /**
     * How many bytes a replica lacks that is not in sync: at least 1. Of other brokers it is only known that something is missing.
     *
     * <p>Kafka's own `offsetLag` is of no use: it is the distance to the replica's own high watermark, and so 0 during a copy.
     */
    long lag(TopicPartition partition, TopicPartitionInfo info, int replica) {
        Long whole = replica == own ? size(partition, info) : null;
        if (whole == null) return 1;
        ReplicaInfo log = logs.getOrDefault(own, Map.of()).get(partition);
        return Math.max(1, whole - (log == null ? 0 : log.size()));
    }
}
