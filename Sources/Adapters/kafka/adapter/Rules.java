package muster.kafka;

import java.util.ArrayList;
import java.util.Collection;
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
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The keys that describe the cluster and the own broker. */
final class Rules {
    static final int MOST_UNSEEN = 20;
    private static final int GRACE_SECONDS = 60;

    private final Connection connection;
    private final Controllers controllers = new Controllers();
    private final Minimums minimums = new Minimums();
    private Cached<String> cluster = Cached.unknown();
    /** The brokers that are registered, dead ones too; unknown if Kafka does not tell, as before 4.0. */
    private Cached<List<Integer>> registered = Cached.unknown();
    /** The racks of the brokers that were last found registered. */
    private final Map<Integer, String> racks = new TreeMap<>();

    Rules(Connection connection) { this.connection = connection; }

    Controllers controllers() { return controllers; }

    Map<Integer, String> racks() { return racks; }

    Minimums minimums() { return minimums; }

    /** Asks for the cluster's id and its registered brokers. If no answer comes, the last one stands for a minute, but not for a fresh poll. */
    void readCluster(Admin admin, boolean isFresh) throws InterruptedException {
        if (isFresh) {
            cluster = Cached.unknown();
            registered = Cached.unknown();
        }
        try {
            if (readRegistered(admin)) return;
            cluster = new Cached<>(admin.describeCluster().clusterId().get(Looks.PATIENCE_SECONDS, TimeUnit.SECONDS), GRACE_SECONDS);
        } catch (ExecutionException | TimeoutException problem) {
            // Both change seldom.
        }
    }

    /** Returns false if the client, or the broker that it has asked, is too old for the question. */
    private boolean readRegistered(Admin admin) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            DescribeClusterResult answer = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
            Collection<Node> brokers = answer.nodes().get(Looks.PATIENCE_SECONDS, TimeUnit.SECONDS);
            registered = new Cached<>(Looks.numbers(brokers), GRACE_SECONDS);
            racks.clear();
            brokers.forEach(this::noteRack);
            cluster = new Cached<>(answer.clusterId().get(), GRACE_SECONDS);
            return true;
        } catch (NoSuchMethodError earlierClient) {
            return false;
        } catch (ExecutionException problem) {
            if (!(problem.getCause() instanceof UnsupportedVersionException)) throw problem;
            registered = Cached.unknown();
            return false;
        }
    }

    void noteRack(Node broker) {
        if (broker.rack() != null && !broker.rack().isEmpty()) racks.put(broker.id(), broker.rack());
    }

    /** The commands that remove controllers. One that is a broker, too, is unregistered first. */
    private Map<String, Object> controllerRemovals(Node own) {
        Map<String, Object> commands = Json.object();
        for (int voter : controllers.voters()) {
            String first = registered.value.contains(voter) ? Installation.unregistration(own, connection.settings()) + "; " : "";
            commands.put(String.valueOf(voter), first + controllers.directory(voter)
                .map(directory -> Installation.controllerRemoval(own, connection.settings(), directory))
                .orElse("# Kafka cannot remove {node} from controller.quorum.voters: start another controller with this id"));
        }
        return commands;
    }

    /** Adds the keys to a look. `hidden` are the topics on the own disks that ACLs hide, and `doubt` is a further `unseen`. */
    void add(Map<String, Object> look, long contract, Node own, Volumes volumes, Set<String> hidden, Optional<String> doubt) {
        look.put("checks", true);
        String versionRisk = minimums.versions().unsafeMoves();
        connection.memory().noteUnsafeMoves(versionRisk);
        String unsafeMoves = connection.isRedpanda() ? Changes.REDPANDA : versionRisk;
        if (contract >= 10 && unsafeMoves != null) look.put("unsafeMoves", unsafeMoves);
        if (cluster.get() != null) look.put("cluster", cluster.value);
        if (!registered.hasExpired()) {
            Set<Integer> nodes = controllers.voters();
            nodes.addAll(registered.value);
            look.put("nodes", nodes.stream().map(String::valueOf).collect(Collectors.toList()));
            look.put("forget", Installation.unregistration(own, connection.settings()));
            look.put("forgetEach", controllerRemovals(own));
        }
        if (own.rack() != null && !own.rack().isEmpty()) look.put("rack", own.rack());
        Map<String, Object> room = volumes.room();
        if (room != null) look.put("room", room);
        if (!volumes.failed().isEmpty()) look.put("failedDisks", volumes.failed());
        look.put("watched", controllers.watched());
        List<String> unseen = new ArrayList<>();
        controllers.unseen().ifPresent(unseen::add);
        doubt.ifPresent(unseen::add);
        minimums.unseen().ifPresent(unseen::add);
        hidden.stream().limit(MOST_UNSEEN - unseen.size()).forEach(
            topic -> unseen.add("topic " + topic + ", for lack of the Describe ACL"));
        if (!unseen.isEmpty()) look.put("unseen", unseen);
    }
}
