package muster.kafka;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The quorum of KRaft's controllers, as its leader sees it. */
final class Controllers {
    static final String SILENT = "the controller quorum, whose leader is not responding";
    /** A voter fetches twice a second, and is lost after this long: Kafka's default `controller.quorum.fetch.timeout.ms`. */
    private static final long SILENCE_MILLISECONDS = 2000;

    /** How far each voter is behind. The voters stay known while no leader answers. */
    private final Map<Integer, Long> lags = new TreeMap<>();
    /** The directory of each voter, which Kafka knows only if the quorum's members can change. */
    private final Map<Integer, String> directories = new TreeMap<>();
    /** The nodes that are fetching without a vote. */
    private final Set<Integer> observers = new TreeSet<>();
    /** The voters and observers that have recently had all of the metadata log. */
    private final Set<Integer> current = new TreeSet<>();
    /** How many voters the quorum should have. */
    private int wants;
    private Integer leader;
    private boolean isDenied;
    /** False with ZooKeeper, and before Kafka 3.3. */
    private boolean isDescribed = true;

    /** Asks the leader. Without `hasController` it does not: the question would only block one more connection. */
    void read(Admin admin, boolean hasController) throws InterruptedException {
        leader = null;
        isDenied = false;
        lags.replaceAll((voter, lag) -> null);
        if (!hasController) return;
        try {
            isDescribed = take(admin.describeMetadataQuorum().quorumInfo().get(Looks.PATIENCE_SECONDS, TimeUnit.SECONDS));
        } catch (NoSuchMethodError earlierClient) {
            isDescribed = false;
        } catch (ExecutionException | TimeoutException problem) {
            isDescribed = !(problem.getCause() instanceof UnsupportedVersionException);
            isDenied = problem.getCause() instanceof ClusterAuthorizationException;
        }
    }

    /** Returns false if the answer has no times. The leader's own last fetch is the time on its clock, which all others refer to. */
    private boolean take(QuorumInfo quorum) {
        long now = -1;
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            if (voter.replicaId() == quorum.leaderId()) now = voter.lastFetchTimestamp().orElse(-1);
        }
        lags.clear();
        directories.clear();
        if (now < 0) return false;
        leader = quorum.leaderId();
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            Long lag = null;
            if (now - voter.lastFetchTimestamp().orElse(0) <= SILENCE_MILLISECONDS) {
                boolean keepsUp = now - voter.lastCaughtUpTimestamp().orElse(0) <= SILENCE_MILLISECONDS;
                lag = keepsUp ? 0 : Math.max(0, quorum.highWatermark() - voter.logEndOffset());
            }
            lags.put(voter.replicaId(), lag);
            noteDirectory(voter);
        }
        observers.clear();
        for (QuorumInfo.ReplicaState observer : quorum.observers()) {
            if (now - observer.lastFetchTimestamp().orElse(0) <= SILENCE_MILLISECONDS) observers.add(observer.replicaId());
        }
        current.clear();
        for (List<QuorumInfo.ReplicaState> nodes : List.of(quorum.voters(), quorum.observers())) {
            for (QuorumInfo.ReplicaState node : nodes) {
                if (now - node.lastCaughtUpTimestamp().orElse(0) <= SILENCE_MILLISECONDS) current.add(node.replicaId());
            }
        }
        // Kafka stores no target size. A replacement is half done if two voters are left, or an odd number has just lost one.
        int size = lags.size();
        wants = isDynamic() && (size == 2 || size % 2 == 0 && wants == size + 1) ? size + 1 : size;
        return true;
    }

    private void noteDirectory(QuorumInfo.ReplicaState voter) {
        try {
            if (!voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)) directories.put(voter.replicaId(), voter.replicaDirectoryId().toString());
        } catch (NoSuchMethodError earlierClient) {
            // Before 3.9 no quorum can change.
        }
    }

    Optional<String> directory(int voter) { return Optional.ofNullable(directories.get(voter)); }

    /** Whether the leader has answered the last read. */
    boolean hasLeader() { return leader != null; }

    /** Whether the leader reports that a node has stopped fetching the metadata log, or is behind. */
    boolean isStale(int node) { return hasLeader() && !current.contains(node); }

    /** Whether the quorum was described before, and not by the last read. */
    boolean hasLostLeader() { return isDescribed && !isDenied && !lags.isEmpty() && !hasLeader(); }

    /** Whether voters can be added and removed. */
    boolean isDynamic() { return !directories.isEmpty(); }

    /** Whether a voter runs with another directory than the one that the quorum knows. It is then only an observer. */
    boolean hasNewDisk(int voter) { return lags.get(voter) == null && observers.contains(voter); }

    Set<Integer> voters() { return new TreeSet<>(lags.keySet()); }

    /** The `watched` groups of a look. */
    List<Object> watched() {
        if (!isDescribed || lags.isEmpty()) return List.of();
        Map<String, Object> quorum = Json.object(
            "kind", "quorum", "key", List.of("controllers"), "leader", leader == null ? null : leader.toString(), "members", members(),
            "relayed", true);
        quorum.put("wants", wants);
        return List.of(quorum);
    }

    private Map<String, Object> members() {
        Map<String, Object> members = Json.object();
        lags.forEach((voter, lag) -> members.put(voter.toString(), lag));
        return members;
    }

    Optional<String> unseen() {
        if (isDenied) return Optional.of("the controller quorum, for lack of the Describe ACL on the cluster");
        return isDescribed && lags.isEmpty() ? Optional.of(SILENT) : Optional.empty();
    }
}
