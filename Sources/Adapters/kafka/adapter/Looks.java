package muster.kafka;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import org.apache.kafka.common.config.ConfigResource;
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
    /** The same while the controller answers through other brokers. The client draws another broker for the question every 5 s. */
    private static final long LONGEST_GRACE = TimeUnit.SECONDS.toNanos(60);
    static final Comparator<TopicPartition> ORDER = (one, other) ->
        one.topic().equals(other.topic()) ? Integer.compare(one.partition(), other.partition()) : one.topic().compareTo(other.topic());

    private final Connection connection;
    private final Disks disks = new Disks();
    private final DiskReport diskReport;
    private final HiddenTopics hidden = new HiddenTopics();
    private final Writes writes = new Writes();
    private final PollScope scope = new PollScope();
    private final Run run = new Run();
    private final BrokerWatch watch = new BrokerWatch();
    private final Rules rules;
    private final Throttles throttles;
    private final CordonRenewal renewal;
    /** The partitions that are being reassigned, by Muster or by other tools; null until the controller has answered. */
    private Map<TopicPartition, PartitionReassignment> moving;
    /** Since when the controller has not answered; null if it answered the last look. */
    private Long silentSince;
    /** The groups of the last look, in `ORDER`. A hash table would be slow, because partitions of numbered topics have equal hashes. */
    private List<Group> shown = List.of();
    /** The partitions, the topics and the brokers as they were read last. */
    private final Map<TopicPartition, TopicPartitionInfo> partitions = new TreeMap<>(ORDER);
    private Set<String> topics = Set.of();
    private Set<Integer> alive = Set.of();
    private ReplicaProbe probe = ReplicaProbe.NONE;
    /** The mark of the last look; null if that has failed. It begins anywhere, so that no mark of an earlier process fits. */
    private Long mark;
    private long hiddenCount, lastMark = System.currentTimeMillis();

    Looks(Connection connection) {
        this.connection = connection;
        diskReport = new DiskReport(connection);
        rules = new Rules(connection);
        renewal = new CordonRenewal(connection);
        throttles = new Throttles(connection, rules.minimums().versions());
        rules.minimums().share((resource, settings) -> {
            throttles.settings().take(resource, settings);
            if (resource.equals(ThrottleSettings.broker(disks.own()))) disks.volumes().take(settings);
        });
    }

    Throttles throttles() { return throttles; }

    /** Answers a look. */
    Map<String, Object> look(Request request) throws Exception {
        boolean isKnown = mark != null && mark.equals(request.since);
        mark = null;
        Admin admin = connection.admin();
        List<Node> brokers = connection.brokers();
        Node node = connection.own(brokers);
        int own = node.id();
        // Before the partitions, so that a new run never comes with the ISR of the former one.
        Optional<String> ownRun = run.read(admin, node, request.isFresh);
        Set<Integer> formerBrokers = alive;
        alive = new HashSet<>(numbers(brokers));
        // A broker that comes or goes changes partitions of all topics.
        boolean isRegular = isKnown && !request.isFresh && alive.equals(formerBrokers);
        if (!isRegular) scope.reset();
        boolean isNarrow = isRegular && request.topics != null;
        // This comes first, because the client then avoids a hung broker for the questions that any broker can answer.
        probe = request.isFresh ? new ReplicaProbe(admin, alive) : ReplicaProbe.NONE;
        Set<String> asked = isNarrow ? narrowed(request) : listTopics(admin, request, own);
        readPartitions(admin, asked);
        // A record that was held up is also committed once the stalled follower leaves the ISR, so the ISR is read again.
        if (request.isFresh && probe.findStalls(admin, Set.of(own), partitions)) readPartitions(admin, asked);
        // The local broker is asked again, and fails the poll with the reason.
        alive.removeIf(broker -> broker != own && probe.unresponsive().contains(broker));
        disks.read(admin, own, partitions, alive, request.isFresh);
        // A topic that was left out has got a replica here.
        if (!isNarrow && readAlso(admin, disks.held(), asked)) disks.read(admin, own, partitions, alive, request.isFresh);
        diskReport.read(admin, Map.of(own, disks.volumes()));
        // A group must show its new directory in the very poll from which its move disappears.
        readAlso(admin, disks.volumes().layout().unsettled, asked);
        if (!isNarrow) {
            rules.readCluster(admin, request.isFresh);
            rules.minimums().read(admin, topics, alive, request.isFresh);
            rules.minimums().versions().retain(alive, partitions.values());
        }
        // A change may be waiting for a narrow poll.
        if (!isNarrow) writes.read(admin, own, partitions, disks);
        throttles.allowance().read(Allowance.logs(admin), own, request.throttle, partitions, alive);
        // The last questions: without a controller, its broker answers nothing else on this connection until that has timed out.
        readReassignments(admin);
        if (!isNarrow) rules.controllers().read(admin, silentSince == null);
        if (silentSince == null) {
            Set<ThrottleSettings.Entry> copies = copies(partitions);
            throttles.standby().follow(request.unthrottles ? followed(copies, own) : Set.of(), disks, partitions);
            copies.addAll(successors(own));
            Set<ConfigResource> known = throttles.read(admin, own, request.throttle, copies, topics, alive, request.isFresh);
            if (request.throttle != null || request.unthrottles) throttles.keep(admin, request.throttle, copies, known);
            if (request.unthrottles && throttles.mayWrite()) renewal.keep(own, disks.volumes()).ifPresent(System.err::println);
        }
        Optional<String> doubt = Optional.empty();
        if (request.isFresh) {
            doubt = silentSince == null ? probe.excludeStale(admin, rules.controllers(), alive)
                : Optional.of("the running reassignments, which Kafka did not report in time");
            if (doubt.isEmpty()) doubt = RollMarks.runningRound(admin, alive);
        }

        Map<String, Object> answer = Json.object("node", Integer.toString(own), "batch", BATCH);
        addGroups(answer, own, asked, isKnown);
        if (disks.volumes().areCordoned()) answer.put("drained", true);
        if (request.contract >= 10 && disks.volumes().areCordoned()) answer.put("cordoned", true);
        answer.put("cancels", true);
        answer.put("relays", true);
        // A topic may have been created since the list was read.
        if (!isNarrow) hiddenCount = hidden.count(admin, disks.held(), topics);
        if (hiddenCount > 0) answer.put("hidden", hiddenCount);
        rules.add(answer, request.contract, node, disks.volumes(), hidden.names(), doubt);
        answer.put("throttles", throttles.arePossible());
        answer.put("showsAll", true);
        if (request.throttle != null) answer.put("flow", throttles.allowance().flow());
        if (isKnown) answer.put("since", request.since);
        mark = ++lastMark;
        answer.put("mark", mark);
        ownRun.ifPresent(text -> answer.put("run", text));
        answer.put("tool", Installation.topicsTool(node, connection.settings()));
        answer.put("recovery", Recovery.procedures(node, connection.settings(), rules.controllers()));
        diskReport.add(answer, own, disks.volumes(), request.contract);
        watch.keep(connection.listeners(node, brokers));
        return answer;
    }

    /**
     * The topics of a narrow poll. They include those in which the local replica is behind, because the agent takes an
     * unchanged `stored` for proof that it has made no progress.
     */
    private Set<String> narrowed(Request request) {
        Set<String> asked = new HashSet<>(request.topics);
        for (Group group : shown) {
            if (group.stored != null) asked.add(group.partition.topic());
        }
        return asked;
    }

    /** Lists the topics again, and returns those that have to be described. */
    private Set<String> listTopics(Admin admin, Request request, int own) throws Exception {
        topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        partitions.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        Set<Integer> others = alive.stream().filter(broker -> broker != own && request.known.contains(broker.toString()))
            .collect(Collectors.toSet());
        Set<String> due = new HashSet<>(topics);
        due.removeAll(scope.resting(shown, others));
        if (moving != null) moving.keySet().stream().map(TopicPartition::topic).filter(topics::contains).forEach(due::add);
        return due;
    }

    /** Reads the partitions of some topics again. */
    private void readPartitions(Admin admin, Set<String> asked) throws Exception {
        Map<TopicPartition, TopicPartitionInfo> read = partitions(admin, asked);
        partitions.keySet().removeIf(partition -> asked.contains(partition.topic()));
        partitions.putAll(read);
    }

    /** Reads the topics of some partitions that are not among `asked`, and adds them there. Returns whether there were any. */
    private boolean readAlso(Admin admin, Set<TopicPartition> needed, Set<String> asked) throws Exception {
        Set<String> more = needed.stream().map(TopicPartition::topic).filter(topic -> topics.contains(topic) && !asked.contains(topic))
            .collect(Collectors.toSet());
        if (asked.addAll(more)) readPartitions(admin, more);
        return !more.isEmpty();
    }

    /**
     * Adds the groups to an answer: only those that are new, changed or gone, if the agent has the last look.
     *
     * @param asked the topics that were read again.
     */
    private void addGroups(Map<String, Object> answer, int own, Set<String> asked, boolean isKnown) {
        Deque<Group> before = new ArrayDeque<>(shown);
        List<Group> now = new ArrayList<>(partitions.size());
        List<Object> groups = new ArrayList<>(), gone = new ArrayList<>();
        partitions.forEach((partition, info) -> {
            while (!before.isEmpty() && ORDER.compare(before.peek().partition, partition) < 0) gone.add(before.remove().name());
            Group earlier = !before.isEmpty() && before.peek().partition.equals(partition) ? before.remove() : null;
            boolean isKept = earlier != null && !asked.contains(partition.topic());
            Group group = isKept ? earlier : group(partition, info, earlier, own, alive);
            if (!isKept && group.isLike(earlier)) group = earlier;
            now.add(group);
            boolean isMoving = disks.volumes().layout().future.containsKey(partition);
            if (group != earlier || !isKnown || isMoving) groups.add(group.text());
        });
        before.forEach(group -> gone.add(group.name()));
        shown = now;
        answer.put("groups", groups);
        if (isKnown && !gone.isEmpty()) answer.put("gone", gone);
    }

    /** The partitions that are being reassigned, each with the broker that sends its copies. */
    private Set<ThrottleSettings.Entry> copies(Map<TopicPartition, TopicPartitionInfo> partitions) {
        return moving.keySet().stream().filter(partition -> partitions.containsKey(partition) && hasLeader(partitions.get(partition)))
            .map(partition -> new ThrottleSettings.Entry(partition, partitions.get(partition).leader().id()))
            .collect(Collectors.toCollection(HashSet::new));
    }

    /** The large ones among some copies that the own broker would send if their leader failed. */
    private Set<ThrottleSettings.Entry> followed(Set<ThrottleSettings.Entry> copies, int own) {
        return copies.stream().filter(copy -> {
            TopicPartitionInfo info = partitions.get(copy.partition);
            Long size = disks.size(copy.partition, info);
            return copy.broker != own && numbers(info.isr()).contains(own) && size != null && size > Disks.SMALL_BYTES;
        }).collect(Collectors.toSet());
    }

    /** The partitions that are being reassigned, each with every other broker that may lead it next. */
    private Set<ThrottleSettings.Entry> successors(int own) {
        return moving.keySet().stream().filter(partitions::containsKey).flatMap(partition -> partitions.get(partition).isr().stream()
            .filter(broker -> broker.id() != own).map(broker -> new ThrottleSettings.Entry(partition, broker.id())))
            .collect(Collectors.toSet());
    }

    /** `earlier` is null for a partition that the last look did not show. */
    private Group group(TopicPartition partition, TopicPartitionInfo info, Group earlier, int own, Set<Integer> alive) {
        List<Integer> replicas = numbers(info.replicas()), whole = numbers(info.isr());
        Group group = Group.of(partition, info, moving.get(partition), earlier);
        group.bytes = disks.size(partition, info);
        if (whole.contains(own)) group.written = writes.written(partition);
        if (replicas.contains(own) && !whole.contains(own)) group.stored = disks.stored(partition);
        group.locate(own, disks.volumes().layout());
        group.needs = rules.minimums().needs(partition.topic(), replicas);
        group.copyStopsWrites = rules.minimums().copyStopsWrites(partition.topic(), replicas);
        if (disks.hasFailed(partition, replicas)) group.failed = List.of(own);
        for (Integer replica : replicas) {
            Long lag = null;
            boolean isReached = alive.contains(replica) && !group.failed.contains(replica);
            if (isReached) lag = whole.contains(replica) ? probe.lag(partition, replica) : disks.lag(partition, info, replica);
            group.lags.add(lag);
        }
        return group;
    }

    /** The replicas that a partition will have, the preferred leader first. */
    static List<Integer> goal(PartitionReassignment change) {
        return change.replicas().stream().filter(replica -> !change.removingReplicas().contains(replica)).collect(Collectors.toList());
    }

    /**
     * Asks for the reassignments under way. A broker passes this question on to the controller.
     *
     * <p>A broker that does not reach the controller describes partitions from stale metadata. So the looks soon fail then.
     */
    private void readReassignments(Admin admin) throws Exception {
        long began = Clock.now();
        try {
            moving = admin.listPartitionReassignments().reassignments().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            connection.memory().note(moving);
            silentSince = null;
        } catch (TimeoutException | ExecutionException problem) {
            if (problem instanceof ExecutionException && !(problem.getCause() instanceof RetriableException)) throw problem;
            if (silentSince == null) silentSince = began;
            long silence = Clock.now() - silentSince;
            if (moving == null || silence > LONGEST_GRACE || silence > GRACE && !reachesController(admin)) {
                throw new IOException("the broker cannot reach Kafka's controller: " + Recovery.WITHOUT_CONTROLLER);
            }
        }
    }

    /** Unlike the question for reassignments, this one avoids a slow broker. */
    private boolean reachesController(Admin admin) throws InterruptedException {
        rules.controllers().read(admin, true);
        return rules.controllers().hasLeader();
    }

    /** The partitions of topics, in an order that stays. */
    static Map<TopicPartition, TopicPartitionInfo> partitions(Admin admin, Collection<String> topics) throws Exception {
        Map<TopicPartition, TopicPartitionInfo> partitions = new TreeMap<>(ORDER);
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

    /** The responses that succeed within `PATIENCE_SECONDS`. */
    static <K, T> Map<K, T> timely(Map<K, KafkaFuture<T>> responses) throws InterruptedException {
        Map<K, T> values = new HashMap<>();
        long deadline = deadline(PATIENCE_SECONDS);
        for (Map.Entry<K, KafkaFuture<T>> response : responses.entrySet()) {
            try {
                values.put(response.getKey(), response.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException | TimeoutException problem) {
                // The caller does without it.
            }
        }
        return values;
    }

    static long deadline(int seconds) { return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds); }

    static boolean hasLeader(TopicPartitionInfo info) { return info.leader() != null && !info.leader().isEmpty(); }

    /** A look calls it several times for each partition, and a stream would cost several times as much. */
    static List<Integer> numbers(Collection<Node> nodes) {
        List<Integer> numbers = new ArrayList<>(nodes.size());
        for (Node node : nodes) numbers.add(node.id());
        return numbers;
    }

    static List<String> names(List<Integer> replicas) {
        return replicas.stream().map(String::valueOf).collect(Collectors.toList());
    }
}
