package muster.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Serves a command that runs without agents. Its reassignments are ordinary changes.
 *
 * <p>Apart from a poll, each step answers with `refusals`, which end the command, and with `notes` for the operator.
 */
final class Standalone {
    static final String TAKEN = "another Muster command is changing this cluster";
    static final String TAKEN_OVER = "another Muster command has taken over this cluster";
    private static final String AGENT_ADVICE =
        ": run the command without --bootstrap-server. If they have stopped, 'muster inspect' shows how to remove their throttles";
    private static final int MOST_NOTES = 3, MOST_ATTEMPTS = 20, PROPAGATION_MILLISECONDS = 100, READ_SECONDS = 30;

    private final Connection connection;
    private final Overview overview;
    private final Lease lease;
    private final ClusterThrottles throttles;
    private final CordonRenewal renewal;
    private final RollSteps roll;
    private final List<String> refusals = new ArrayList<>(), notes = new ArrayList<>();
    /** Whether the user may change configs, and whether nothing else prevents throttles. */
    private boolean mayWrite, mayThrottle;
    /** The command's --max-rate; null if it has none. With one, it is refused where it would be warned. */
    private Long promisedRate;
    /** Whether it was refused for that after its start. */
    private boolean hasBrokenPromise;
    /** Whether the command runs a plan. `muster uncordon` does not. */
    private boolean hasClaimed;

    Standalone(Connection connection) {
        this.connection = connection;
        overview = new Overview(connection);
        lease = new Lease(connection);
        throttles = new ClusterThrottles(overview);
        renewal = new CordonRenewal(connection);
        roll = new RollSteps(connection, lease);
    }

    Map<String, Object> answer(Map<String, Object> request) throws Exception {
        refusals.clear();
        notes.clear();
        Map<String, Object> answer = Json.object("refusals", refusals, "notes", notes);
        switch (String.valueOf(request.get("step"))) {
            case "poll":
                answer = overview.poll(new Request(request).contract);
                answer.putAll(Map.of("batch", Looks.BATCH, "cancels", true, "throttles", mayThrottle));
                overview.throttles().retain(overview.topics());
                throttles.measure();
                break;
            case "probe": return probe(new Request(request).contract, Json.asList(request.get("nodes")));
            case "check":
                Long rate = request.get("rate") instanceof Long ? (Long) request.get("rate") : null;
                check(rate, Json.asList(request.getOrDefault("nodes", List.of())));
                break;
            case "claim":
                hasClaimed = true;
                if (claim()) answer.put("resumed", adopt());
                break;
            case "throttle": throttle(Json.objects(request.get("limits"))); break;
            case "cordon": cordon(Json.asList(request.get("nodes"))); break;
            case "cordons": answer.put("directories", directories(Json.asList(request.get("nodes")))); break;
            case "uncordon": uncordon(Json.asList(request.get("nodes")), (Map<?, ?>) request.getOrDefault("directories", Map.of())); break;
            case "leave": leave(); break;
            case "release": release(); break;
            case "roll": refusals.addAll(roll.claim()); break;
            case "mark": refusals.addAll(roll.mark(Json.asList(request.get("nodes")), (String) request.get("mark"))); break;
            case "elect": roll.elect(Json.objects(request.get("partitions"))); break;
            case "unroll": roll.end(new Request(request).contract); break;
            default: throw new IllegalArgumentException("this version does not support the step");
        }
        return answer;
    }

    /** Answers with a poll, or with a refusal if another attempt would fail, too. */
    private Map<String, Object> probe(long contract, List<?> names) throws Exception {
        Set<Integer> stopping = names.stream().map(name -> Integer.valueOf((String) name)).collect(Collectors.toSet());
        try {
            return new Overview(connection).probe(contract, stopping);
        } catch (ExecutionException | RuntimeException problem) {
            if (problem.getCause() instanceof RetriableException) throw problem;
            return Json.object("refusals", List.of(connection.explain(problem)));
        }
    }

    /** Tries the rights, and changes nothing. The command will lift the cordons of the brokers `reopened`. */
    private void check(Long rate, List<?> reopened) throws Exception {
        promisedRate = rate;
        refusals.addAll(overview.missingRights());
        ThrottleRights rights = new ThrottleRights();
        rights.readAll(connection.admin(), overview.topics());
        String obstacle = rights.obstacle() != null ? rights.obstacle() : overview.versions().throttleObstacle();
        Throwable rejection = obstacle == null ? throttles.tryOut(connection.admin()) : null;
        if (rejection != null) obstacle = "Kafka rejects throttles: " + connection.explain(rejection);
        mayWrite = rights.mayWrite();
        mayThrottle = obstacle == null;
        if (!mayThrottle) lackThrottle("reassignments will not be throttled", obstacle);
        if (overview.unreached() != null) lackThrottle("some copies may not be throttled", overview.unreached());
        if (rate != null) refuseForeignThrottles();
        else warnOfForeignThrottles();
        for (Integer broker : Looks.numbers(overview.brokers())) {
            Volumes volumes = overview.volumes(broker);
            volumes.ignoredCordons().stream().filter(volumes.cordons()::isMisspelled).findFirst()
                .ifPresent(path -> notes.add("warning: " + volumes.cordons().advice(broker, path)));
            if (!volumes.areCordoned() || reopened.contains(broker.toString())) continue;
            notes.add("warning: the cordoned broker " + broker + " gets no replicas; " + cordons().undoing(broker, volumes.cordons().config));
        }
        if (Lease.exists(connection.admin())) return;
        refuseAgents();
        overview.diskReport().rates().keySet().stream().filter(broker -> !overview.volumes(broker).layout().future.isEmpty()).findFirst()
            .ifPresent(broker -> refusals.add("Muster agents are throttling a move between the disks of broker " + broker + AGENT_ADVICE));
    }

    private void lackThrottle(String effect, String cause) {
        if (promisedRate == null) notes.add("warning: " + effect + ": " + cause);
        else refusals.add("--max-rate cannot be kept: " + cause + ". Without that option, the command runs, but " + effect);
    }

    private void warnOfForeignThrottles() {
        Looks.numbers(overview.brokers()).stream().map(overview.throttles()::foreign).filter(Objects::nonNull).distinct().limit(MOST_NOTES)
            .forEach(name -> notes.add("warning: some copies will not be throttled, because another tool has set " + name));
    }

    private void refuseForeignThrottles() {
        List<ConfigResource> obstacles = overview.foreignThrottles().obstacles(Looks.numbers(overview.brokers()), promisedRate);
        if (obstacles.isEmpty()) return;
        notes.addAll(overview.foreignThrottles().removals(
            obstacles, (owner, configs) -> Installation.configRemoval(overview.brokers().get(0), connection.settings(), owner, configs)));
        refusals.add("--max-rate cannot be kept: another tool has set a replication throttle on " + ForeignThrottles.some(obstacles)
            + ". If no reassignment needs it any more, remove it with the commands above");
    }

    /** Returns whether a command was killed. */
    private boolean claim() throws InterruptedException {
        try {
            Lease.Claim claim = lease.claim();
            if (claim == Lease.Claim.TAKEN) refusals.add(TAKEN);
            mayWrite |= claim != Lease.Claim.TAKEN;
            return claim == Lease.Claim.ABANDONED;
        } catch (IOException | ExecutionException | TimeoutException problem) {
            notes.add("warning: a second command would go unnoticed, because Kafka does not store a lease: " + connection.explain(problem));
            return false;
        }
    }

    /** Takes over the throttles of a killed command, and returns their partitions. */
    private List<Object> adopt() throws IOException, InterruptedException {
        // It may have set more since the first poll.
        Set<ConfigResource> all = overview.topics().stream().map(ThrottleSettings::topic).collect(Collectors.toSet());
        overview.brokers().forEach(broker -> all.add(ThrottleSettings.broker(broker.id())));
        overview.throttles().take(BrokerConfigs.describe(connection.admin(), all), Looks.deadline(READ_SECONDS));
        throttles.adoptAll();
        return overview.throttles().entries().stream().map(entry -> entry.partition).distinct()
            .map(each -> Json.object("topic", each.topic(), "partition", each.partition())).collect(Collectors.toList());
    }

    private void refuseAgents() {
        ThrottleSettings.Entry entry = throttles.stranger();
        if (entry == null) return;
        refusals.add("Muster agents are throttling topic " + entry.partition.topic() + AGENT_ADVICE);
    }

    private void throttle(List<Map<String, Object>> limits) throws Exception {
        if (lease.isLost()) refusals.add(TAKEN_OVER);
        else refuseAgents();
        if (!refusals.isEmpty()) return;
        for (int broker : overview.alive()) renewal.keep(broker, overview.volumes(broker)).ifPresent(text -> notes.add("warning: " + text));
        if (!mayThrottle) return;
        Map<Integer, Throttle> wishes = new HashMap<>();
        for (Map<String, Object> limit : limits) wishes.put(Integer.valueOf((String) limit.get("node")), Throttle.of(limit));
        throttles.ask(wishes);
        try {
            throttles.keep(connection.admin(), overview.alive(), ClusterThrottles.Purpose.RUNNING);
            throttles.confirm(connection.admin())
                .forEach(broker -> lackThrottle("some copies are not throttled", ThrottleSettings.unconfirmed(broker)));
        } catch (ExecutionException problem) {
            mayThrottle = false;
            lackThrottle("reassignments are not throttled", "Kafka rejected a throttle: " + connection.explain(problem));
        }
        if (promisedRate == null) return;
        wishes.keySet().stream().map(overview.throttles()::foreign).filter(Objects::nonNull).findAny()
            .ifPresent(name -> lackThrottle("some copies are not throttled", "another tool has set " + name));
        hasBrokenPromise = !refusals.isEmpty();
    }

    /** Fails if the command has lost its claim. It may have been suspended since its last step. */
    void requireLease() throws Exception {
        if (lease.isLost()) throw new IllegalStateException(TAKEN_OVER);
    }

    private void cordon(List<?> names) throws Exception {
        requireLease();
        for (Object name : names) notes.add(cordons().cordon(Integer.parseInt((String) name)));
    }

    /** The directories that an operator has cordoned on some brokers. */
    private Map<String, Object> directories(List<?> names) throws Exception {
        Map<String, Object> directories = Json.object();
        for (Object name : names) directories.put((String) name, cordons().own(Integer.parseInt((String) name)));
        return directories;
    }

    private void uncordon(List<?> names, Map<?, ?> kept) throws Exception {
        requireLease();
        for (Object name : names) {
            List<?> paths = kept.containsKey(name) ? Json.asList(kept.get(name)) : List.of();
            List<String> directories = paths.stream().map(String::valueOf).collect(Collectors.toList());
            cordons().uncordon(Integer.parseInt((String) name), hasClaimed, directories, notes, refusals);
        }
    }

    private Cordons cordons() { return new Cordons(connection, overview.brokers().get(0)); }

    /** The command ends, and its reassignments go on. They get rates that need no adjusting, and the next command finds the lease. */
    void leave() throws Exception {
        if (lease.isLost()) return;
        lease.abandon();
        if (throttles.wereSet()) throttles.keep(connection.admin(), overview.alive(), ClusterThrottles.Purpose.LEAVING);
    }

    /** Removes the throttles, and then the lease. If that fails, the next command finds the lease and continues. */
    private void release() throws Exception {
        if (!mayWrite || lease.isLost()) return;
        if (hasBrokenPromise && throttles.areInUse()) {
            notes.add("reassignments are still running, and keep their throttles until the command is run again");
            leave();
            return;
        }
        Admin admin = connection.admin();
        Set<Integer> alive = Set.copyOf(Looks.numbers(connection.brokers()));
        Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        overview.throttles().retain(topics);
        for (int attempt = 0;; attempt++) {
            Set<ConfigResource> open = throttles.keep(admin, alive, ClusterThrottles.Purpose.RELEASING);
            open.removeIf(each -> each.type() == ConfigResource.Type.TOPIC && !topics.contains(each.name()));
            if (open.isEmpty()) break;
            if (attempt == MOST_ATTEMPTS) throw new IOException("Kafka did not confirm that the throttles are removed");
            TimeUnit.MILLISECONDS.sleep(PROPAGATION_MILLISECONDS);
        }
        overview.throttles().rates().keySet().stream().filter(broker -> !alive.contains(broker)).forEach(broker -> notes.add(
            "warning: broker " + broker + " is down, so its " + ThrottleSettings.RATE + " stays. It limits no partition, and the next "
                + "command removes it"));
        overview.diskReport().rates().keySet().stream().filter(broker -> !alive.contains(broker)).forEach(broker -> notes.add(
            "warning: broker " + broker + " is down, so its " + Lease.CONFIG + " stays. The next command removes it"));
        if (DiskThrottle.removeIdle(admin, alive)) {
            lease.release();
        } else {
            // Without the lease, the next command would take that throttle for an agent's.
            notes.add("moves between disks are still running, and keep their throttles until the command is run again");
            lease.abandon();
        }
    }
}
