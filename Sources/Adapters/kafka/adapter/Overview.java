package muster.kafka;

import java.io.IOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Looks at all brokers, from any host. It needs no broker of its own.
 *
 * <p>Only the topics' descriptions are required. Managed services refuse other questions, and the look names what it lacks then.
 */
final class Overview {
    private static final int CONTROLLER_PATIENCE_SECONDS = 6;
    /** How often a question for the topics' settings may bring no answer at all. */
    private static final int MOST_FAILURES = 3;
    /** How often a poll asks the brokers that take no part in a large copy for their disks. */
    private static final int DISK_SECONDS = 10;

    private final Connection connection;
    private final Rules rules;
    private final HiddenTopics hidden = new HiddenTopics();
    private final DiskReport diskReport;
    private final List<String> unseen = new ArrayList<>();
    private long hiddenCount;
    private List<Node> brokers = List.of();
    private Set<Integer> alive = Set.of();
    private Set<String> topics = Set.of();
    private Map<TopicPartition, TopicPartitionInfo> partitions = Map.of();
    /** The directories and the replicas of the brokers that have described them. */
    private final Map<Integer, Volumes> volumes = new HashMap<>();
    private final Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = new HashMap<>();
    /** The brokers that have not responded to the last question for them. */
    private final Set<Integer> late = new TreeSet<>();
    private Cached<Boolean> allDisks = Cached.unknown();
    private final ThrottleSettings throttles = new ThrottleSettings();
    private final ForeignThrottles foreign = new ForeignThrottles(throttles);
    private Map<TopicPartition, PartitionReassignment> moving = Map.of();
    /** Why the reassignments are unknown; null if they are known. */
    private String lack;
    private Map<TopicPartition, Long> traffic = Map.of();
    /** The groups of the last poll; null before the first one. */
    private Map<TopicPartition, Group> shown;
    private ReplicaProbe probe = ReplicaProbe.NONE;
    private Map<Integer, String> marks = Map.of();

    Overview(Connection connection) {
        this.connection = connection;
        diskReport = new DiskReport(connection);
        rules = new Rules(connection);
        rules.minimums().share((resource, settings) -> {
            throttles.take(resource, settings);
            foreign.take(resource, settings);
            if (resource.type() != ConfigResource.Type.BROKER) return;
            volumes.computeIfAbsent(Integer.valueOf(resource.name()), unknown -> new Volumes()).take(settings);
        });
    }

    ThrottleSettings throttles() { return throttles; }

    ForeignThrottles foreignThrottles() { return foreign; }

    Volumes volumes(int broker) { return volumes.getOrDefault(broker, new Volumes()); }

    private Layout layout(Integer broker) { return volumes.containsKey(broker) ? volumes.get(broker).layout() : Layout.NONE; }

    DiskReport diskReport() { return diskReport; }

    List<String> missingRights() throws Exception { return Rights.problems(connection, hidden, rules.minimums()); }

    Versions versions() { return rules.minimums().versions(); }

    List<Node> brokers() { return brokers; }

    Set<Integer> alive() { return alive; }

    Map<TopicPartition, TopicPartitionInfo> partitions() { return partitions; }

    /** The logs of each broker, as it has last described them. */
    Map<Integer, Map<TopicPartition, ReplicaInfo>> logs() { return logs; }

    /** The bytes per second that a partition's followers in sync got at the first poll. */
    long followerTraffic(TopicPartition partition) {
        TopicPartitionInfo info = partitions.get(partition);
        return info == null ? 0 : traffic.getOrDefault(partition, 0L) * Math.max(0, info.isr().size() - 1);
    }

    Set<String> topics() { return topics; }

    Set<TopicPartition> moving() { return moving.keySet(); }

    /** Answers `muster inspect`. */
    Map<String, Object> look(long contract) throws Exception {
        Admin admin = connection.admin();
        readAll(admin);
        Map<String, Object> overview = Json.object("nodes", nodes(contract));
        addThrottles(admin, overview);
        List<TopicPartition> order = new ArrayList<>(partitions.keySet());
        // Each group is made when it is written: a hundred thousand at once would not fit into the memory.
        List<Object> groups = new AbstractList<>() {
            @Override
            public Object get(int index) { return group(order.get(index), null, contract, true).text(); }

            @Override
            public int size() { return order.size(); }
        };
        return answer(groups, overview, contract);
    }

    /** Answers a command that runs without agents. After the first poll, it asks only for what changes quickly. */
    Map<String, Object> poll(long contract) throws Exception {
        Admin admin = connection.admin();
        boolean renewsSizes = allDisks.hasExpired();
        if (shown == null) {
            readAll(admin);
            requireSizes(admin);
        } else {
            readNews(admin, renewsSizes);
        }
        if (renewsSizes) allDisks = new Cached<>(true, DISK_SECONDS);
        return polled(contract, renewsSizes);
    }

    /** A poll that counts no replica only because it is in the ISR, like an agent's before a stop. Call it only on a new overview. */
    Map<String, Object> probe(long contract, Set<Integer> stopping) throws Exception {
        Admin admin = connection.admin();
        Set<Integer> listed = Set.copyOf(Looks.numbers(connection.brokers()));
        RollMarks asked = new RollMarks(admin, listed);
        probe = new ReplicaProbe(admin, listed);
        // Before the partitions, so that a new process never comes with the ISR of the former one.
        marks = asked.read(probe.unresponsive());
        readPartitions(admin);
        if (probe.findStalls(admin, stopping, partitions)) readPartitions(admin);
        probe.unresponsive().stream().filter(alive::remove).forEach(late::add);
        readDisks(admin, new ArrayList<>(alive), Disks.PATIENCE);
        alive.removeAll(late);
        readDiskSettings(admin);
        readRules(admin);
        rules.controllers().read(admin, readFirstReassignments(admin));
        probe.excludeStale(admin, rules.controllers(), alive).ifPresent(unseen::add);
        return polled(contract, true);
    }

    private Map<String, Object> polled(long contract, boolean renewsSizes) throws IOException {
        if (lack != null) throw new IOException("cannot list " + lack);
        Map<TopicPartition, Group> before = shown == null ? Map.of() : shown;
        shown = new TreeMap<>(Looks.ORDER);
        List<Object> groups = new ArrayList<>(partitions.size());
        for (TopicPartition partition : partitions.keySet()) {
            Group earlier = before.isEmpty() ? null : before.remove(partition), group = group(partition, earlier, contract, renewsSizes);
            if (group.isLike(earlier)) group = earlier;
            shown.put(partition, group);
            groups.add(group.text());
        }
        Map<String, Object> overview = Json.object("nodes", nodes(contract)), stopped = Json.object();
        // Before Kafka 4.0, only a broker that this command has seen running has a known rack.
        brokers.forEach(rules::noteRack);
        rules.racks().forEach((broker, rack) -> stopped.put(broker.toString(), Map.of("rack", rack)));
        brokers.forEach(broker -> stopped.remove(broker.idString()));
        if (!stopped.isEmpty()) overview.put("stopped", stopped);
        Map<String, Object> answer = answer(groups, overview, contract);
        if (!late.isEmpty()) answer.put("late", Looks.names(new ArrayList<>(late)));
        return answer;
    }

    private void readPartitions(Admin admin) throws Exception {
        unseen.clear();
        brokers = connection.brokers();
        topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        if (brokers.isEmpty()) throw new IllegalStateException("Kafka lists no broker");
        // Two polls' descriptions at once would raise the peak of the heap.
        partitions = Map.of();
        partitions = Looks.partitions(admin, topics);
        alive = new HashSet<>(Looks.numbers(brokers));
        logs.keySet().retainAll(alive);
        volumes.keySet().retainAll(alive);
        late.retainAll(alive);
    }

    private void readAll(Admin admin) throws Exception {
        readPartitions(admin);
        Map<Integer, Long> arrivals = readDisks(admin, Looks.numbers(brokers), TimeUnit.MINUTES.toNanos(1));
        readDiskSettings(admin);
        Traffic samples = new Traffic(admin, sizes(), each -> partitions.get(each).leader().id(), arrivals);
        readRules(admin);
        traffic = samples.measure(admin);
        // The last questions: without a controller, its broker answers nothing else on this connection until they have timed out.
        rules.controllers().read(admin, readFirstReassignments(admin));
    }

    private void readRules(Admin admin) throws Exception {
        Set<TopicPartition> unlisted = new HashSet<>();
        logs.values().forEach(held -> held.keySet().stream().filter(each -> !topics.contains(each.topic())).forEach(unlisted::add));
        hiddenCount = hidden.count(admin, unlisted, topics);
        rules.readCluster(admin, true);
        readMinimums(admin);
    }

    /** Fails if a plan would take partitions for empty, because no broker with a whole replica was reached. */
    private void requireSizes(Admin admin) throws Exception {
        if (late.isEmpty()) return;
        // Kafka has noticed by now if such a broker has died.
        List<String> lacks = new ArrayList<>(unseen);
        readPartitions(admin);
        unseen.addAll(lacks);
        long count = partitions.values().stream().map(info -> Looks.numbers(info.isr()))
            .filter(whole -> whole.stream().anyMatch(late::contains) && whole.stream().noneMatch(logs::containsKey)).count();
        if (count == 0) return;
        throw new IOException(
            "cannot read the size of " + count + (count == 1 ? " partition" : " partitions") + ", because " + unreached());
    }

    /** Names the brokers that did not describe their disks; null if all did. */
    String unreached() {
        List<Node> silent = brokers.stream().filter(broker -> late.contains(broker.id())).collect(Collectors.toList());
        return silent.isEmpty() ? null : "these brokers do not respond at the addresses that they advertise: " + Connection.list(silent);
    }

    private void readNews(Admin admin, boolean renewsSizes) throws Exception {
        readPartitions(admin);
        readReassignments(admin);
        Set<Integer> due = new HashSet<>(late);
        moving.forEach((partition, change) -> {
            Group earlier = shown.get(partition);
            if (earlier == null || earlier.bytes == null || earlier.bytes > Disks.SMALL_BYTES) due.addAll(change.replicas());
        });
        alive.stream().filter(broker -> layout(broker).isReported).forEach(due::add);
        // A throttle follows what its copies have gained, also with their last bytes.
        for (ThrottleSettings.Entry entry : throttles.entries()) {
            if (partitions.containsKey(entry.partition)) due.addAll(Looks.numbers(partitions.get(entry.partition).replicas()));
        }
        readDisks(admin, Looks.numbers(brokers).stream().filter(id -> renewsSizes || due.contains(id)).collect(Collectors.toList()),
            Disks.PATIENCE);
        readDiskSettings(admin);
        rules.minimums().read(admin, topics, alive, false);
    }

    private void readDiskSettings(Admin admin) throws InterruptedException {
        Map<Integer, Volumes> responsive = new HashMap<>(volumes);
        responsive.keySet().removeAll(late);
        diskReport.read(admin, responsive);
    }

    private Map<String, Object> answer(List<Object> groups, Map<String, Object> overview, long contract) {
        Map<String, Object> answer = Json.object(
            "node", brokers.get(0).idString(), "relays", true, "groups", groups, "overview", overview);
        rules.add(answer, contract, brokers.get(0), new Volumes(), hidden.names(), Optional.empty());
        if (hiddenCount > 0) answer.put("hidden", hiddenCount);
        if (lack != null) unseen.add(lack);
        for (Object text : Json.asList(answer.getOrDefault("unseen", List.of()))) unseen.add(text.toString());
        if (!unseen.isEmpty()) answer.put("unseen", unseen.subList(0, Math.min(unseen.size(), Rules.MOST_UNSEEN)));
        return answer;
    }

    /** Returns when the responses came. */
    private Map<Integer, Long> readDisks(Admin admin, List<Integer> asked, long patience) throws InterruptedException {
        if (asked.isEmpty()) return Map.of();
        Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> answers = admin.describeLogDirs(asked).descriptions();
        List<Integer> silent = new ArrayList<>();
        String cause = "";
        Map<Integer, Long> arrivals = Disks.arrivals(answers, System.nanoTime() + patience);
        for (Integer broker : asked) {
            late.remove(broker);
            try {
                Map<String, LogDirDescription> directories = answers.get(broker).get(0, TimeUnit.NANOSECONDS);
                arrivals.putIfAbsent(broker, System.nanoTime());
                Volumes own = volumes.computeIfAbsent(broker, unknown -> new Volumes());
                logs.put(broker, Disks.replicas(own.take(admin, broker, directories)));
            } catch (ExecutionException | TimeoutException problem) {
                silent.add(broker);
                cause = cause(problem);
                if (problem.getCause() == null || problem.getCause() instanceof RetriableException) late.add(broker);
            }
        }
        if (silent.isEmpty()) return arrivals;
        unseen.add("the disks of broker " + silent.get(0) + (silent.size() > 1 ? " and " + (silent.size() - 1) + " more" : "") + cause);
        return arrivals;
    }

    /** The brokers that are there, with their keys in the answer. */
    private Map<String, Object> nodes(long contract) {
        Map<String, Object> nodes = Json.object();
        for (Node broker : brokers) {
            Map<String, Object> node = Json.object();
            nodes.put(broker.idString(), node);
            if (broker.rack() != null && !broker.rack().isEmpty()) node.put("rack", broker.rack());
            Volumes own = volumes(broker.id());
            Map<String, Object> room = own.room();
            if (room != null) node.put("room", room);
            if (own.areCordoned()) node.put("drained", true);
            if (!own.failed().isEmpty()) node.put("failedDisks", own.failed());
            node.put("host", broker.host());
            if (marks.containsKey(broker.id())) node.put("mark", marks.get(broker.id()));
            diskReport.add(node, broker.id(), own, contract);
        }
        return nodes;
    }

    /** The sizes of the leaders' replicas, as far as they are known. */
    private Map<TopicPartition, Long> sizes() {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (Map.Entry<TopicPartition, TopicPartitionInfo> each : partitions.entrySet()) {
            if (!Looks.hasLeader(each.getValue())) continue;
            ReplicaInfo log = logs.getOrDefault(each.getValue().leader().id(), Map.of()).get(each.getKey());
            if (log != null) sizes.put(each.getKey(), log.size());
        }
        return sizes;
    }

    /** One look has too little time for many thousand topics. So it goes on while Kafka answers. */
    private void readMinimums(Admin admin) throws InterruptedException {
        Minimums minimums = rules.minimums();
        minimums.read(admin, topics, alive, true);
        for (int failures = 0; minimums.unanswered() > 0 && failures < MOST_FAILURES;) {
            int before = minimums.unanswered();
            minimums.read(admin, topics, alive, false);
            if (minimums.unanswered() >= before) failures++;
        }
    }

    /** Like `readReassignments`, for partitions that were described only once. */
    private boolean readFirstReassignments(Admin admin) throws Exception {
        boolean hasResponded = readReassignments(admin);
        if (lack != null) return hasResponded;
        Set<Integer> responsive = new HashSet<>(alive);
        responsive.removeAll(late);
        Map<TopicPartition, PartitionReassignment> listed = new HashMap<>(moving);
        EndedMoves.settle(admin, partitions, responsive, listed, () -> readReassignments(admin) && lack == null ? moving : null);
        moving = listed;
        return lack == null;
    }

    /** Returns whether the controller has responded, if only with a refusal. */
    private boolean readReassignments(Admin admin) throws InterruptedException {
        try {
            moving = admin.listPartitionReassignments().reassignments().get(CONTROLLER_PATIENCE_SECONDS, TimeUnit.SECONDS);
            connection.memory().note(moving);
            lack = null;
            return true;
        } catch (ExecutionException | TimeoutException problem) {
            lack = "the running reassignments" + cause(problem);
            return problem instanceof ExecutionException;
        }
    }

    private void addThrottles(Admin admin, Map<String, Object> overview) throws InterruptedException {
        ThrottleReport report = new ThrottleReport(connection, throttles);
        diskReport.rates().forEach((broker, rate) -> report.addDiskRate(broker, rate, !layout(broker).future.isEmpty()));
        report.observe(admin, lack == null ? moving.keySet() : null);
        overview.put("throttles", report.throttles(brokers.get(0)));
        report.unknownRates().forEach(
            broker -> unseen.add("whether broker " + broker + " still has Muster's throttle rate, because its configs cannot be read"));
    }

    private static String cause(Exception problem) {
        return problem.getCause() instanceof ClusterAuthorizationException
            ? ", for lack of the Describe ACL on the cluster" : ", because Kafka is not responding";
    }

    /** @param renewsSizes whether a partition that is in sync gets its present size. Any new size is news for the reader. */
    private Group group(TopicPartition partition, Group earlier, long contract, boolean renewsSizes) {
        TopicPartitionInfo info = partitions.get(partition);
        List<Integer> replicas = Looks.numbers(info.replicas()), whole = Looks.numbers(info.isr()), failed = new ArrayList<>();
        Group group = Group.of(partition, info, moving.get(partition), earlier);
        long[] sizes = new long[replicas.size()];
        boolean isUnsettled = false;
        for (int place = 0; place < sizes.length; place++) {
            Integer replica = replicas.get(place);
            ReplicaInfo log = logs.getOrDefault(replica, Map.of()).get(partition);
            group.locate(replica, layout(replica));
            isUnsettled |= layout(replica).unsettled.contains(partition);
            if (log != null) {
                sizes[place] = log.size();
                group.bytes = Math.max(log.size(), group.bytes == null ? 0 : group.bytes);
            } else if (volumes.containsKey(replica) && !volumes.get(replica).failed().isEmpty()) {
                failed.add(replica);
            }
        }
        // The logs that were read last may be those of its former replicas.
        boolean keepsSize = earlier != null && (group.bytes == null || !renewsSizes && !isUnsettled && whole.containsAll(replicas));
        if (keepsSize && earlier.bytes != null) group.bytes = earlier.bytes;
        if (keepsSize) group.sizes = earlier.sizes;
        for (int place = 0; place < sizes.length; place++) {
            Integer replica = replicas.get(place);
            boolean isMeasured = logs.getOrDefault(replica, Map.of()).containsKey(partition);
            if (contract >= 10 && !keepsSize && isMeasured && whole.contains(replica)) group.measure(replica, sizes[place]);
            long missing = Math.max(1, (group.bytes == null ? 0 : group.bytes) - sizes[place]);
            Long lag = whole.contains(replica) ? probe.lag(partition, replica) : missing;
            group.lags.add(alive.contains(replica) ? lag : null);
        }
        if (!failed.isEmpty()) group.failed = failed;
        group.traffic = traffic.get(partition);
        group.needs = rules.minimums().needs(partition.topic(), replicas);
        group.copyStopsWrites = rules.minimums().copyStopsWrites(partition.topic(), replicas);
        return group;
    }
}
