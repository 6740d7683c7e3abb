package org.apache.kafka.clients.admin;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * A cluster that is no more than a file, which Tests/Integration/check-kafka writes, too. It decides as Kafka's controller does, but copies
 * nothing: the test says when a replica has everything.
 *
 * <p>The first line has the brokers that are there, the controller's state, how often it was asked for something, and the brokers that
 * have died unnoticed. Each further one is a partition: topic, number, replicas, those in sync, leader, those that come, those that go,
 * its bytes, the bytes of a replica that is not in sync, and its topic's state: "listed", "denied" by ACLs, or "deleted" but still on disk.
 * All topics allow unclean elections.
 */
final class FileCluster implements Admin {
    private final Path file = Path.of(System.getProperty("cluster"));
    private List<Integer> brokers, silent;
    private boolean hasController;
    private int calls;
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();

    FileCluster(Properties properties) {
        if (properties.containsKey("refuse")) throw new IllegalArgumentException("the settings are refused");
    }

    private static final class Partition {
        List<Integer> replicas, isr, adding, removing;
        int leader;
        long bytes, copied;
        String state;

        boolean isMoving() { return !adding.isEmpty() || !removing.isEmpty(); }

        /** KRaft compares a new list with all present replicas. Where it finds no difference, it keeps `adding` or `removing`. */
        void reassign(List<Integer> goal) {
            List<Integer> coming = without(goal, replicas), going = without(replicas, goal);
            Collections.sort(going);
            if (!coming.isEmpty()) adding = coming;
            if (!going.isEmpty()) removing = going;
            replicas = new ArrayList<>(goal);
            replicas.addAll(going);
            List<Integer> staying = without(isr, removing);
            if (!staying.isEmpty() && staying.containsAll(adding)) end(removing);
        }

        void cancel() { end(adding); }

        private void end(List<Integer> dropped) {
            replicas = without(replicas, dropped);
            isr = without(isr, dropped);
            if (isr.isEmpty()) isr = List.of(replicas.get(0));
            if (!isr.contains(leader)) leader = replicas.stream().filter(isr::contains).findFirst().orElseThrow();
            adding = List.of();
            removing = List.of();
        }

        private static List<Integer> without(List<Integer> all, List<Integer> some) {
            return all.stream().filter(broker -> !some.contains(broker)).collect(Collectors.toList());
        }
    }

    // The file

    /** Reads the cluster, asks it for something, and writes it again. No other process does so meanwhile. */
    private synchronized <T> KafkaFuture<T> ask(boolean needsController, Supplier<T> question) {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.getChannel().lock();
            byte[] bytes = new byte[(int) open.length()];
            open.readFully(bytes);
            read(new String(bytes, StandardCharsets.UTF_8).split("\n"));
            calls++;
            Result<T> result = new Result<>(null, new TimeoutException("no answer"));
            try {
                if (!brokers.isEmpty() && (hasController || !needsController)) result = new Result<>(question.get(), null);
            } catch (TimeoutException problem) {
                // The result says so already.
            }
            open.setLength(0);
            open.write(text().getBytes(StandardCharsets.UTF_8));
            return result;
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    private void read(String[] lines) {
        String[] first = lines[0].split(" ");
        brokers = numbers(first[0]);
        hasController = first[1].equals("up");
        calls = Integer.parseInt(first[2]);
        silent = numbers(first[3]);
        partitions.clear();
        for (String line : Arrays.copyOfRange(lines, 1, lines.length)) {
            String[] words = line.split(" ");
            Partition partition = new Partition();
            partition.replicas = numbers(words[2]);
            partition.isr = numbers(words[3]);
            partition.leader = Integer.parseInt(words[4]);
            partition.adding = numbers(words[5]);
            partition.removing = numbers(words[6]);
            partition.bytes = Long.parseLong(words[7]);
            partition.copied = Long.parseLong(words[8]);
            partition.state = words[9];
            partitions.put(new TopicPartition(words[0], Integer.parseInt(words[1])), partition);
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder(text(brokers) + (hasController ? " up " : " away ") + calls + " " + text(silent) + "\n");
        partitions.forEach((name, each) -> text.append(String.join(
            " ", name.topic(), "" + name.partition(), text(each.replicas), text(each.isr), "" + each.leader, text(each.adding),
            text(each.removing), "" + each.bytes, "" + each.copied, each.state)).append('\n'));
        return text.toString();
    }

    private static List<Integer> numbers(String text) {
        return text.equals("-") ? new ArrayList<>() : Arrays.stream(text.split(",")).map(Integer::valueOf).collect(Collectors.toList());
    }

    private static String text(List<Integer> numbers) {
        return numbers.isEmpty() ? "-" : numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    // Questions

    @Override
    public DescribeClusterResult describeCluster() { return new DescribeClusterResult(ask(false, () -> nodes(brokers))); }

    @Override
    public ListTopicsResult listTopics(ListTopicsOptions options) {
        return new ListTopicsResult(ask(false, () -> topics("listed")));
    }

    private Set<String> topics(String state) {
        return partitions.keySet().stream().filter(name -> partitions.get(name).state.equals(state)).map(TopicPartition::topic)
            .collect(Collectors.toSet());
    }

    @Override
    public DescribeTopicsResult describeTopics(Collection<String> topics) {
        Map<String, List<TopicPartitionInfo>> found = new HashMap<>();
        Set<String> denied = new HashSet<>();
        KafkaFuture<Void> answer = ask(false, () -> {
            partitions.forEach((name, each) -> found.computeIfAbsent(name.topic(), topic -> new ArrayList<>()).add(new TopicPartitionInfo(
                name.partition(), each.leader < 0 ? null : new Node(each.leader), nodes(each.replicas), nodes(each.isr))));
            found.keySet().retainAll(topics("listed"));
            denied.addAll(topics("denied"));
            return null;
        });
        return new DescribeTopicsResult(each(topics, topic -> ((Result<Void>) answer).then(
            found.containsKey(topic) ? new TopicDescription(found.get(topic)) : null,
            denied.contains(topic) ? new TopicAuthorizationException(topic) : new UnknownTopicOrPartitionException(topic))));
    }

    @Override
    public DescribeLogDirsResult describeLogDirs(Collection<Integer> asked) {
        return new DescribeLogDirsResult(each(asked, broker -> ask(false, () -> {
            if (silent.contains(broker)) throw new TimeoutException("no answer");
            Map<TopicPartition, ReplicaInfo> logs = new HashMap<>();
            partitions.forEach((name, each) -> {
                boolean isWhole = each.isr.contains(broker);
                if (!each.replicas.contains(broker)) return;
                logs.put(name, new ReplicaInfo(isWhole ? each.bytes : each.copied));
            });
            return Map.of("/data", new LogDirDescription(logs));
        })));
    }

    @Override
    public ListPartitionReassignmentsResult listPartitionReassignments() {
        return new ListPartitionReassignmentsResult(ask(true, () -> {
            Map<TopicPartition, PartitionReassignment> moving = new HashMap<>();
            partitions.forEach((name, each) -> {
                if (!each.isMoving() || !each.state.equals("listed")) return;
                moving.put(name, new PartitionReassignment(each.replicas, each.adding, each.removing));
            });
            return moving;
        }));
    }

    // Changes

    @Override
    public AlterPartitionReassignmentsResult alterPartitionReassignments(Map<TopicPartition, Optional<NewPartitionReassignment>> wishes) {
        Map<TopicPartition, RuntimeException> problems = new HashMap<>();
        KafkaFuture<Void> answer = ask(true, () -> {
            wishes.forEach((name, wish) -> {
                Partition partition = partitions.get(name);
                List<Integer> goal = wish.map(NewPartitionReassignment::targetReplicas).orElse(null);
                if (partition == null) {
                    problems.put(name, new UnknownTopicOrPartitionException("no " + name));
                } else if (goal == null && !partition.isMoving()) {
                    problems.put(name, new NoReassignmentInProgressException("no reassignment is in progress"));
                } else if (goal == null) {
                    partition.cancel();
                } else if (new HashSet<>(goal).size() < goal.size() || Collections.max(goal) > 5) {
                    problems.put(name, new InvalidReplicaAssignmentException("no such brokers"));
                } else {
                    partition.reassign(goal);
                }
            });
            return null;
        });
        return new AlterPartitionReassignmentsResult(
            each(wishes.keySet(), name -> ((Result<Void>) answer).then(null, problems.get(name))));
    }

    @Override
    public ElectLeadersResult electLeaders(ElectionType type, Set<TopicPartition> asked) {
        return new ElectLeadersResult(ask(true, () -> {
            Map<TopicPartition, Optional<Throwable>> results = new HashMap<>();
            for (TopicPartition name : asked) {
                Partition partition = partitions.get(name);
                Throwable problem = null;
                if (partition == null) problem = new UnknownTopicOrPartitionException("no " + name);
                else if (partition.leader == partition.replicas.get(0)) problem = new ElectionNotNeededException("it leads");
                else if (!partition.isr.contains(partition.replicas.get(0))) problem = new PreferredLeaderNotAvailableException("behind");
                else partition.leader = partition.replicas.get(0);
                results.put(name, Optional.ofNullable(problem));
            }
            return results;
        }));
    }

    @Override
    public void close(Duration timeout) {}

    // Answers

    private static List<Node> nodes(List<Integer> numbers) { return numbers.stream().map(Node::new).collect(Collectors.toList()); }

    private static <Name, T> Map<Name, KafkaFuture<T>> each(Collection<Name> names, Function<Name, KafkaFuture<T>> answer) {
        Map<Name, KafkaFuture<T>> answers = new HashMap<>();
        for (Name name : names) answers.put(name, answer.apply(name));
        return answers;
    }

    /** An answer that is there at once. A broker that would not answer needs no time to do so. */
    private static final class Result<T> extends KafkaFuture<T> {
        private final T value;
        private final RuntimeException problem;

        Result(T value, RuntimeException problem) {
            this.value = value;
            this.problem = problem;
        }

        /** The answer for a part of what was asked. */
        <Part> KafkaFuture<Part> then(Part value, RuntimeException reason) {
            return problem != null ? new Result<>(null, problem) : new Result<>(value, value == null ? reason : null);
        }

        @Override
        public T get() throws ExecutionException {
            if (problem != null) throw new ExecutionException(problem);
            return value;
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws ExecutionException, java.util.concurrent.TimeoutException {
            if (problem instanceof TimeoutException) throw new java.util.concurrent.TimeoutException();
            return get();
        }

        @Override
        public boolean cancel(boolean mayInterrupt) { return false; }

        @Override
        public boolean isCancelled() { return false; }

        @Override
        public boolean isDone() { return true; }
    }
}
