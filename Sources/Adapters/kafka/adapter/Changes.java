package muster.kafka;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Begins changes. Kafka is told the replicas that a partition should have, and adds, copies and drops by itself. */
final class Changes {
    static final String REDPANDA = "Redpanda has no ElectLeaders request, so a move would stop halfway; use rpk to move replicas";

    private final Connection connection;

    Changes(Connection connection) { this.connection = connection; }

    /** What is asked for, in Kafka's terms. */
    private static final class Change {
        final TopicPartition partition;
        /** Whether the reassignment under way is to be stopped. Then there is no goal. */
        final boolean cancels;
        /** Whether the first of the goal is to lead now. Otherwise Kafka only prefers it. */
        final boolean elects;
        /** Whether an operator has ordered the number of replicas that the goal has. */
        final boolean resizes;
        final List<Integer> goal;
        final List<Integer> now;
        /** What the partition was being changed to when it was looked at; null: nothing. */
        final List<Integer> becomes;
        /** The log directories for new replicas, by the names of their brokers. */
        final Map<String, Object> disks;

        Change(Map<String, Object> request) {
            partition = partition(request);
            Map<?, ?> next = request.get("next") instanceof Map ? (Map<?, ?>) request.get("next") : Map.of();
            cancels = Boolean.TRUE.equals(next.get("cancel"));
            elects = next.get("lead") != null;
            resizes = Boolean.TRUE.equals(request.get("resizes"));
            goal = cancels ? List.of() : numbers(request.get("replicas"));
            now = numbers(request.get("now"));
            becomes = request.containsKey("becomes") ? numbers(request.get("becomes")) : null;
            disks = Json.asObject(request.getOrDefault("disks", Map.of()));
        }

        private static List<Integer> numbers(Object names) {
            return Json.asList(names).stream().map(name -> Integer.valueOf((String) name)).collect(Collectors.toList());
        }
    }

    /** The partition that a request, or a part of one, names. */
    static TopicPartition partition(Map<String, Object> group) {
        List<?> key = Json.asList(group.get("key"));
        if (key.size() != 1 || !(group.get("partition") instanceof Long)) {
            throw new IllegalArgumentException("expected a topic in \"key\", and its \"partition\"");
        }
        return new TopicPartition((String) key.get(0), ((Long) group.get("partition")).intValue());
    }

    /** Begins what can be begun, with one call for all. `throttle` may be null. Returns an answer to each request. */
    List<Map<String, Object>> begin(List<Map<String, Object>> requests, Throttle throttle) throws Exception {
        List<Change> changes = requests.stream().map(Change::new).collect(Collectors.toList());
        Admin admin = connection.admin();
        // Without the controller, changes under way are unknown, and none can begin.
        KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments = admin.listPartitionReassignments().reassignments();
        List<Node> brokers = connection.brokers();
        if (connection.isRedpanda()) return Collections.nCopies(changes.size(), Map.of("refused", REDPANDA));
        Set<Integer> alive = new HashSet<>(Looks.numbers(brokers));
        Set<String> topics = changes.stream().map(change -> change.partition.topic()).collect(Collectors.toSet());
        Map<TopicPartition, TopicPartitionInfo> partitions = Looks.partitions(admin, topics);
        Map<TopicPartition, PartitionReassignment> moving = reassignments.get();
        connection.memory().note(moving);

        Map<TopicPartition, String> refusals = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> lists = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> cancelled = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> restored = new HashMap<>();
        Set<TopicPartition> led = new HashSet<>();
        DiskChoices choices = new DiskChoices();
        LeavingReplicas leaving = new LeavingReplicas(connection, admin);
        for (Change change : changes) {
            TopicPartitionInfo info = partitions.get(change.partition);
            PartitionReassignment present = moving.get(change.partition);
            boolean isUnderWay = present != null && isSame(Looks.goal(present), change.goal);
            String refusal = change.cancels ? objection(change, info, present) : isUnderWay ? null : refusal(change, info, present, alive);
            if (refusal != null) {
                refusals.put(change.partition, refusal);
                continue;
            }
            if (change.cancels) {
                if (present == null) continue;
                cancelled.put(change.partition, Optional.empty());
                List<Integer> left = new ArrayList<>(present.replicas());
                left.removeAll(present.addingReplicas());
                Optional<List<Integer>> kept = restoration(change.partition, info, present, left);
                kept.ifPresent(list -> restored.put(change.partition, Optional.of(new NewPartitionReassignment(list))));
                leaving.add(change.partition, present.replicas(), kept.orElse(left));
                continue;
            }
            if (!isUnderWay && (present != null || !Looks.numbers(info.replicas()).equals(change.goal))) {
                lists.put(change.partition, Optional.of(new NewPartitionReassignment(change.goal)));
                leaving.add(change.partition, Looks.numbers(info.replicas()), change.goal);
                change.goal.stream().filter(broker -> !Looks.numbers(info.replicas()).contains(broker))
                    .forEach(broker -> choices.add(change.partition, broker, change.disks.get(broker.toString())));
            }
            if (change.elects) led.add(change.partition);
        }
        leaving.cancelDiskMoves(alive);
        refusals.putAll(alter(admin, cancelled));
        restored.keySet().retainAll(cancelled.keySet());
        restored.keySet().removeAll(refusals.keySet());
        refusals.putAll(alter(admin, restored));
        if (throttle != null && !lists.isEmpty()) throttle.set(admin, connection.own(brokers).id());
        choices.send(admin);
        refusals.putAll(alter(admin, lists));
        led.removeAll(refusals.keySet());
        refusals.putAll(elect(admin, led));
        List<Map<String, Object>> answers = new ArrayList<>();
        for (Change change : changes) {
            String refusal = refusals.get(change.partition);
            answers.add(refusal == null ? Map.of() : Map.of("refused", refusal));
        }
        return answers;
    }

    /** Lets the first replicas of some partitions lead. Returns why Kafka has refused some. */
    Map<TopicPartition, String> elect(Admin admin, Set<TopicPartition> partitions) throws Exception {
        Map<TopicPartition, String> refusals = new HashMap<>();
        if (partitions.isEmpty()) return refusals;
        try {
            admin.electLeaders(ElectionType.PREFERRED, partitions).partitions().get().forEach((partition, problem) -> problem
                .filter(cause -> !(cause instanceof ElectionNotNeededException))
                .ifPresent(cause -> refusals.put(partition, connection.explain(cause))));
        } catch (ExecutionException problem) {
            if (problem.getCause() instanceof RetriableException) throw problem;
            partitions.forEach(partition -> refusals.put(partition, connection.explain(problem.getCause())));
        }
        return refusals;
    }

    /** Sends new lists of replicas; an empty value cancels a reassignment. Forgets late cancels, and returns the refusals. */
    private Map<TopicPartition, String> alter(Admin admin, Map<TopicPartition, Optional<NewPartitionReassignment>> lists) throws Exception {
        Map<TopicPartition, String> refusals = new HashMap<>();
        if (lists.isEmpty()) return refusals;
        for (Map.Entry<TopicPartition, KafkaFuture<Void>> result : admin.alterPartitionReassignments(new HashMap<>(lists)).values().entrySet()) {
            try {
                result.getValue().get();
            } catch (ExecutionException problem) {
                Throwable cause = problem.getCause();
                if (cause instanceof NoReassignmentInProgressException) {
                    lists.remove(result.getKey());
                    continue;
                }
                if (cause instanceof RetriableException && !(cause instanceof UnknownTopicOrPartitionException)) throw problem;
                String reason = connection.explain(cause);
                // Kafka refuses every list with such a broker, also one that only keeps its replica.
                if (reason.endsWith("are cordoned.")) reason += " Drain that broker with 'muster drain', or clear its cordoned.log.dirs.";
                refusals.put(result.getKey(), reason);
            }
        }
        return refusals;
    }

    /** Why a reassignment is not cancelled; null if nothing is against it, or if there is none. */
    private static String objection(Change change, TopicPartitionInfo info, PartitionReassignment present) {
        if (present == null) return null;
        if (info == null) return "there is no such partition";
        List<Integer> goal = Looks.goal(present);
        if (change.becomes == null || !isSame(change.becomes, goal)) return "it is being reassigned to " + list(goal) + " now";
        // Kafka carries out such a cancel if the topic allows unclean elections.
        if (!present.addingReplicas().containsAll(Looks.numbers(info.isr()))) return null;
        return "none of its original replicas is in the ISR, so cancelling its reassignment would lose messages";
    }

    /**
     * The list that gives a partition its number of replicas back after a cancel; empty if the cancel does that.
     *
     * <p>For example, [1, 2] moves to [4, 5], and broker 5 dies when 4 is in sync. The list [4, 3] keeps that copy, but a cancel now
     * leaves [4, 1, 2, 5]. So [4, 1] follows.
     */
    private Optional<List<Integer>> restoration(
        TopicPartition partition, TopicPartitionInfo info, PartitionReassignment move, List<Integer> left
    ) {
        List<Integer> isr = Looks.numbers(info.isr());
        // The polls may have missed the end of an earlier reassignment, which has raised the number.
        int count = Math.max(connection.memory().originalCount(partition), Looks.goal(move).size());
        if (left.size() <= count) return Optional.empty();
        // The replicas that were to stay come first in Kafka's list.
        return Optional.of(
            left.stream().sorted(Comparator.comparing(broker -> !isr.contains(broker))).limit(count).collect(Collectors.toList()));
    }

    /** Why a change is not begun; null if nothing is against it. */
    private String refusal(Change change, TopicPartitionInfo info, PartitionReassignment present, Set<Integer> alive) {
        if (info == null) return "there is no such partition";
        List<Integer> replicas = Looks.numbers(info.replicas());
        String unsafeMoves = connection.memory().unsafeMoves();
        if (unsafeMoves != null && !isSame(replicas, change.goal)) return unsafeMoves;
        int factor = replicas.size();
        if (present != null) {
            // A new list replaces it without a word, so it must be the one that the agent has seen.
            List<Integer> goal = Looks.goal(present);
            if (change.becomes == null || !isSame(change.becomes, goal)) return "it is being reassigned to " + list(goal) + " already";
            factor = goal.size();
        }
        if (!isSame(replicas, change.now)) return "its replicas are on " + list(replicas) + " now";
        // The replication factor is no more than the length of the list, and would be another one for good.
        if (change.goal.size() != factor && !change.resizes) {
            return "it would have " + change.goal.size() + " replicas instead of " + factor;
        }
        for (int broker : change.goal) {
            boolean isToLead = broker == change.goal.get(0) && broker != replicas.get(0);
            if (!alive.contains(broker) && (isToLead || !replicas.contains(broker))) return "broker " + broker + " is offline";
        }
        return present == null ? null : conflict(change.goal, present);
    }

    /**
     * Why Kafka would never reach a list that replaces a reassignment; null if it would.
     *
     * <p>Kafka compares the list with all replicas, including those being added. It keeps the former adding replicas if the list adds
     * none, and the former removing replicas if it removes none.
     */
    private static String conflict(List<Integer> goal, PartitionReassignment present) {
        List<Integer> omitted = new ArrayList<>(present.addingReplicas());
        omitted.removeAll(goal);
        String advice = ": cancel the running reassignment first";
        if (present.replicas().containsAll(goal) && !omitted.isEmpty()) {
            return "Kafka would never complete a reassignment to " + list(goal) + ", because it is still adding " + list(omitted) + advice;
        }
        if (goal.containsAll(present.replicas()) && !present.removingReplicas().isEmpty()) {
            return "Kafka would still remove " + list(present.removingReplicas()) + " from " + list(goal) + advice;
        }
        return null;
    }

    private static boolean isSame(List<Integer> some, List<Integer> others) { return new HashSet<>(some).equals(new HashSet<>(others)); }

    private static String list(List<Integer> brokers) { return brokers.stream().map(String::valueOf).collect(Collectors.joining(", ")); }
}
