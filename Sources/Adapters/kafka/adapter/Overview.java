package muster.kafka;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ClusterAuthorizationException;

/**
 * One look at all brokers, from any host. It needs no broker of its own.
 *
 * <p>Only the topics' descriptions are required. Managed services refuse other questions, and the look names what it lacks then.
 */
final class Overview {
    private static final int CONTROLLER_PATIENCE_SECONDS = 6;
    /** How often a question for the topics' settings may bring no answer at all. */
    private static final int MOST_FAILURES = 3;

    private final Connection connection;
    private final Rules rules;
    private final List<String> unseen = new ArrayList<>();
    /** The brokers that are there, with their keys in the answer. */
    private final Map<String, Map<String, Object>> nodes = new LinkedHashMap<>();
    /** The replicas on the brokers that have described their log directories. */
    private final Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = new HashMap<>();
    private final Set<Integer> withFailedDisks = new HashSet<>();
    private final ThrottleSettings throttles = new ThrottleSettings();
    private Map<TopicPartition, PartitionReassignment> moving = Map.of();
    private boolean knowsReassignments;
    private Map<TopicPartition, Long> traffic = Map.of();

    Overview(Connection connection) {
        this.connection = connection;
        rules = new Rules(connection);
        rules.minimums().share(throttles::take);
    }

    Map<String, Object> look(long contract) throws Exception {
        Admin admin = connection.admin();
        List<Node> brokers = connection.brokers();
        Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        if (brokers.isEmpty()) throw new IllegalStateException("Kafka lists no broker");
        List<Map.Entry<TopicPartition, TopicPartitionInfo>> partitions = new ArrayList<>(Looks.partitions(admin, topics).entrySet());
        readDisks(admin, brokers);
        if (contract >= 5) brokers.forEach(broker -> nodes.get(broker.idString()).put("host", broker.host()));
        Traffic samples = new Traffic(admin, contract >= 4 ? sizes(partitions) : Map.of());
        HiddenTopics hidden = new HiddenTopics();
        Set<TopicPartition> unlisted = new HashSet<>();
        logs.values().forEach(held -> held.keySet().stream().filter(each -> !topics.contains(each.topic())).forEach(unlisted::add));
        hidden.count(admin, unlisted, topics);
        rules.readCluster(admin, true);
        readMinimums(admin, topics, new HashSet<>(Looks.numbers(brokers)));
        traffic = samples.measure(admin);
        readController(admin);
        Map<String, Object> overview = Json.object("nodes", nodes);
        if (contract >= 7) addThrottles(admin, overview, brokers.get(0));

        // Each group is made when it is written: a hundred thousand at once would not fit into the memory.
        List<Object> groups = new AbstractList<>() {
            @Override
            public Object get(int index) { return group(partitions.get(index).getKey(), partitions.get(index).getValue()); }

            @Override
            public int size() { return partitions.size(); }
        };
        Map<String, Object> answer = Json.object(
            "node", brokers.get(0).idString(), "relays", true, "groups", groups, "overview", overview);
        rules.add(answer, contract, brokers.get(0), new Volumes(), hidden.names(), false);
        for (Object text : Json.asList(answer.getOrDefault("unseen", List.of()))) unseen.add(text.toString());
        if (!unseen.isEmpty()) answer.put("unseen", unseen.subList(0, Math.min(unseen.size(), Rules.MOST_UNSEEN)));
        return answer;
    }

    private void readDisks(Admin admin, List<Node> brokers) throws InterruptedException {
        Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> answers = admin.describeLogDirs(Looks.numbers(brokers)).descriptions();
        List<String> silent = new ArrayList<>();
        String cause = "";
        for (Node broker : brokers) {
            Map<String, Object> node = Json.object();
            nodes.put(broker.idString(), node);
            if (broker.rack() != null && !broker.rack().isEmpty()) node.put("rack", broker.rack());
            Volumes volumes = new Volumes();
            try {
                Map<String, LogDirDescription> directories = answers.get(broker.id()).get();
                volumes.take(directories);
                logs.put(broker.id(), Disks.replicas(directories));
            } catch (ExecutionException problem) {
                silent.add(broker.idString());
                cause = cause(problem);
                continue;
            }
            Map<String, Object> room = volumes.room();
            if (room != null) node.put("room", room);
            if (volumes.areCordoned()) node.put("drained", true);
            if (volumes.failed().isEmpty()) continue;
            node.put("failedDisks", volumes.failed());
            withFailedDisks.add(broker.id());
        }
        if (silent.isEmpty()) return;
        unseen.add("the disks of broker " + silent.get(0) + (silent.size() > 1 ? " and " + (silent.size() - 1) + " more" : "") + cause);
    }

    /** The sizes of the leaders' replicas, as far as they are known. */
    private Map<TopicPartition, Long> sizes(List<Map.Entry<TopicPartition, TopicPartitionInfo>> partitions) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (Map.Entry<TopicPartition, TopicPartitionInfo> each : partitions) {
            if (!Looks.hasLeader(each.getValue())) continue;
            ReplicaInfo log = logs.getOrDefault(each.getValue().leader().id(), Map.of()).get(each.getKey());
            if (log != null) sizes.put(each.getKey(), log.size());
        }
        return sizes;
    }

    /** One look has too little time for many thousand topics. So it goes on while Kafka answers. */
    private void readMinimums(Admin admin, Set<String> topics, Set<Integer> alive) throws InterruptedException {
        Minimums minimums = rules.minimums();
        minimums.read(admin, topics, alive, true);
        for (int failures = 0; minimums.unanswered() > 0 && failures < MOST_FAILURES;) {
            int before = minimums.unanswered();
            minimums.read(admin, topics, alive, false);
            if (minimums.unanswered() >= before) failures++;
        }
    }

    /** The last questions: without a controller, its broker answers nothing else on this connection until they have timed out. */
    private void readController(Admin admin) throws InterruptedException {
        boolean answers = true;
        try {
            moving = admin.listPartitionReassignments().reassignments().get(CONTROLLER_PATIENCE_SECONDS, TimeUnit.SECONDS);
            knowsReassignments = true;
        } catch (ExecutionException | TimeoutException problem) {
            unseen.add("the running reassignments" + cause(problem));
            answers = problem instanceof ExecutionException;
        }
        rules.controllers().read(admin, answers);
    }

    private void addThrottles(Admin admin, Map<String, Object> overview, Node server) throws InterruptedException {
        ThrottleReport report = new ThrottleReport(connection, throttles);
        report.observe(admin, knowsReassignments ? moving.keySet() : null);
        overview.put("throttles", report.throttles(server));
        report.unknownRates().forEach(
            broker -> unseen.add("whether broker " + broker + " still has Muster's throttle rate, because its configs cannot be read"));
    }

    private static String cause(Exception problem) {
        return problem.getCause() instanceof ClusterAuthorizationException
            ? ", for lack of the Describe ACL on the cluster" : ", because Kafka is not responding";
    }

    private Map<String, Object> group(TopicPartition partition, TopicPartitionInfo info) {
        List<Integer> replicas = Looks.numbers(info.replicas());
        List<Integer> whole = Looks.numbers(info.isr());
        PartitionReassignment change = moving.get(partition);
        List<Integer> goal = change == null ? replicas : Looks.goal(change);
        Map<String, Object> group = Group.heading(partition, info, goal, Looks.wants(goal, change));
        group.put(change == null ? "order" : "becomes", Looks.names(goal));
        long bytes = -1;
        Map<String, Object> members = Json.object();
        List<String> failed = new ArrayList<>();
        for (Integer replica : replicas) {
            ReplicaInfo log = logs.getOrDefault(replica, Map.of()).get(partition);
            if (log != null) bytes = Math.max(bytes, log.size());
            if (log == null && withFailedDisks.contains(replica)) failed.add(replica.toString());
            Integer lag = whole.contains(replica) ? 0 : 1;
            members.put(replica.toString(), nodes.containsKey(replica.toString()) ? lag : null);
        }
        group.put("members", members);
        if (bytes >= 0) group.put("bytes", bytes);
        if (traffic.containsKey(partition)) group.put("traffic", traffic.get(partition));
        if (!failed.isEmpty()) group.put("failed", failed);
        Integer needs = rules.minimums().needs(partition.topic(), replicas);
        if (needs != null) group.put("needs", needs);
        return group;
    }
}
