package org.apache.kafka.clients.admin;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.security.JaasConfig;

/**
 * A cluster that is no more than a file, which check-kafka writes, too. It decides as Kafka's controller does, but copies
 * nothing: the test says when a replica has everything.
 *
 * <p>The first line has the brokers that are there, the controller's state, how often it was asked for something, and the brokers that
 * have died unnoticed. The second one has further facts, as NAME=VALUE. The third one has the {@link FileThrottles}. The fourth one
 * names the changes so far, in their order. The fifth one has the {@link FileDisks}.
 * Each further one is a partition: topic, number, replicas, those in sync, leader, those that
 * come, those that go, its bytes, the bytes of a replica that is not in sync, and its topic's state: "listed", "denied" by ACLs, or
 * "deleted" but still on disk. All topics allow unclean elections.
 *
 * <p>The facts, whose lists have commas: `registered` brokers; their `listeners`; the addresses of the `controllers`;
 * the client's `metric.NAME`; `voters` and `observers`, as {@link QuorumInfo} reads them, beside which all other
 * running brokers fetch; `minimum.TOPIC` and
 * `minimum.BROKER`; `disks.BROKER`, each as PATH:STATE:TOTAL:USABLE, and then the topics that it holds, if it is not the first; the
 * rights that are `denied`; `version`, which is 3.1 for brokers that know no later request; `version.BROKER`, for the settings that
 * one broker knows; `offsets.TOPIC`, the first one and the end; a `policy` that refuses all changes of settings;
 * `size.TOPIC.BROKER`, for a log that differs from the others; the topics whose leaders have `recent` or `uncommitted` records;
 * `late`, if the questions for the registered brokers and for the rights on the cluster time out; a `gate`, which is a file that a
 * reassignment creates, and for whose deletion it waits; `delays`, the milliseconds that the responses to the next reads of the brokers,
 * the topics or any configs take, of which the last one repeats; `delay.BROKER`, those that its list of logs takes; `slowRelay`, if
 * only the question for reassignments times out; `lateChange`, the milliseconds after which this client's first change of configs arrives;
 * the brokers that the bootstrap server has `advertised`; `client.NAME` and `variable.NAME`, the values without which a login fails;
 * `follower.BROKER` and `follower.TOPIC`, their throttles for followers; `diskSpeed`, the bytes per second at which a broker moves
 * replicas between its disks unless it is throttled; `deleteDelay`, its `log.segment.delete.delay.ms`; `torn.BROKER`, if every other
 * description of its disks by one client omits the future replicas; `tornCordon`, if a broker is still applying a
 * client's change of its cordon when that client next asks for its configs, and `tornRate` for its rate;
 * `log.dirs.BROKER`, `metadata.log.dir.BROKER` and
 * `process.roles.BROKER`, as its server.properties spells them; `stale.TOPIC`, as REPLICAS:ISR:COUNT, which a client's first
 * COUNT descriptions of topics show; `deaf.BROKER`, if it applies no change of its configs; `staticFollower.BROKER`, the rate for
 * followers in its server.properties; `endsMoves`, if moves between disks end just before a client's first request to change them;
 * `moveDelay`, the milliseconds that the response to such a request takes; `level.BROKER`, that of its only logger.
 */
final class FileCluster implements Admin {
    /** Some settings, with the versions that introduced them. */
    private static final Map<String, String> NEW_TOPIC_SETTINGS = Map.of("compression.gzip.level", "3.8");
    private static final Map<String, String> NEW_BROKER_SETTINGS =
        Map.of(
            "metadata.max.idle.interval.ms", "3.3", "telemetry.max.bytes", "3.7", "add.partitions.to.txn.retry.backoff.ms", "4.0",
            "group.streams.initial.rebalance.delay.ms", "4.2", FileThrottles.CORDON, "4.3");

    private static final String LOGGER = "kafka.utils.Log4jControllerRegistration$";

    private final Path file = Path.of(System.getProperty("cluster"));
    private List<Integer> brokers, silent;
    private boolean hasController;
    private int calls;
    private String factsLine, changes;
    /** The `delays` that were last used, and how many of them. */
    private String delays = "";
    private int delayed;
    /** How often this client has described topics. */
    private int descriptions;
    private boolean hadLateChange, hasEndedMoves;
    private FileThrottles throttles;
    private final FileDisks layout = new FileDisks();
    private boolean isTorn;
    /** By broker, the cordons before the changes that are being applied. */
    private final Map<String, String> formerCordons = new HashMap<>();
    private final Map<ConfigResource, ConfigEntry> formerRates = new HashMap<>();
    private final Properties facts = new Properties();
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    /** Their lines; null once they have changed. Parsing 100,000 of them for each request would take minutes. */
    private String table;
    private final Properties client;
    /** It has the name and the field of the real client's. */
    private final MetadataManager metadataManager = new MetadataManager();

    private static final class MetadataManager {
        Cluster cluster;
    }

    FileCluster(Properties properties) {
        client = properties;
        long call = Long.parseLong(properties.getProperty("default.api.timeout.ms"));
        if (call < Long.parseLong(properties.getProperty("request.timeout.ms"))) {
            throw new IllegalArgumentException("default.api.timeout.ms must be no smaller than request.timeout.ms");
        }
        if (properties.containsKey("refuse")) throw new IllegalArgumentException("the settings are refused");
        JaasConfig.parse(properties.getProperty("sasl.jaas.config", ";"));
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
            endIfDone();
        }

        /** A reassignment ends when all that come are in sync. One to fewer replicas also waits for all that stay. */
        void endIfDone() {
            List<Integer> staying = without(isr, removing);
            if (!isMoving() || staying.isEmpty() || !staying.containsAll(adding)) return;
            if (adding.size() >= removing.size() || staying.containsAll(without(replicas, removing))) end(removing);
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

    /** Blocks this client's other requests, too, as a broker does with those of one connection. */
    private synchronized void passGate() {
        if (!facts.containsKey("gate")) return;
        try {
            Path gate = Files.createFile(Path.of(facts.getProperty("gate")));
            for (int step = 0; step < 1000 && Files.exists(gate); step++) Thread.sleep(20);
        } catch (IOException | InterruptedException problem) {
            throw new IllegalStateException(problem);
        }
    }

    private synchronized <T> KafkaFuture<T> ask(boolean needsController, Supplier<T> question) {
        // A file lock does not exclude the other clients of this JVM.
        synchronized (FileCluster.class) {
            return askFile(needsController, question);
        }
    }

    /** Reads the cluster, asks it for something, and writes it again. No other process does so meanwhile. */
    private <T> KafkaFuture<T> askFile(boolean needsController, Supplier<T> question) {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.getChannel().lock();
            byte[] bytes = new byte[(int) open.length()];
            open.readFully(bytes);
            read(new String(bytes, StandardCharsets.UTF_8).split("\n", 6));
            layout.advance(brokers, this::size, this::diskRate, deleteDelay());
            calls++;
            Result<T> result = new Result<>(null, new TimeoutException("no answer"));
            metadataManager.cluster = new Cluster(nodes(numbers(facts.getProperty("advertised", "-1"))));
            try {
                logIn();
                if (!brokers.isEmpty() && (hasController || !needsController)) result = new Result<>(question.get(), null);
            } catch (ApiException problem) {
                result = new Result<>(null, problem);
            }
            // Tests kill this process, so the file must be valid after each call: empty lines cover the rest of its former text.
            byte[] text = text().getBytes(StandardCharsets.UTF_8), padded = Arrays.copyOf(text, Math.max(text.length, bytes.length));
            Arrays.fill(padded, text.length, padded.length, (byte) '\n');
            open.seek(0);
            open.write(padded);
            open.setLength(text.length);
            return result;
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    private void read(String[] lines) throws IOException {
        String[] first = lines[0].split(" ");
        brokers = numbers(first[0]);
        hasController = first[1].equals("up");
        calls = Integer.parseInt(first[2]);
        silent = numbers(first[3]);
        factsLine = lines[1];
        facts.clear();
        facts.load(new StringReader(factsLine.replace(' ', '\n')));
        throttles = new FileThrottles(lines[2]);
        changes = lines[3];
        layout.read(lines[4]);
        if (lines[5].equals(table)) return;
        table = null;
        partitions.clear();
        for (String line : lines[5].lines().filter(each -> !each.isEmpty()).toArray(String[]::new)) {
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
            partition.endIfDone();
            partitions.put(new TopicPartition(words[0], Integer.parseInt(words[1])), partition);
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder(text(brokers) + (hasController ? " up " : " away ") + calls + " " + text(silent) + "\n");
        text.append(factsLine).append('\n').append(throttles).append('\n').append(changes).append('\n').append(layout).append('\n');
        if (table == null) table = table();
        return text.append(table).toString();
    }

    private String table() {
        StringBuilder text = new StringBuilder();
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

    private List<String> fact(String name, String otherwise) { return List.of(facts.getProperty(name, otherwise).split(",")); }

    private List<Integer> registered() { return numbers(facts.getProperty("registered", "1,2,3,4,5")); }

    /** A broker compares the entries of its cordon, or for `*` those of `log.dirs`, with its absolute paths as texts. */
    private List<String[]> disks(int broker) {
        List<String> listed = entries(throttles.hasRestarted(broker) ? "" : throttles.describeCordon("" + broker, false).value());
        List<String> cordoned = listed.contains("*") ? logDirs(broker) : listed;
        return fact("disks." + broker, "/data:open:9000:5000").stream().map(text -> {
            String[] disk = text.split(":");
            if (disk[1].equals("open") && cordoned.contains(disk[0])) disk[1] = "cordoned";
            return disk;
        }).collect(Collectors.toList());
    }

    private static List<String> entries(String list) { return list.isBlank() ? List.of() : List.of(list.trim().split("\\s*,\\s*")); }

    private List<String> logDirs(int broker) {
        return entries(facts.getProperty("log.dirs." + broker, facts.getProperty("disks." + broker, "/data").replaceAll(":[^,]*", "")));
    }

    /** A broker accepts only entries that `log.dirs` spells in the same way. */
    private void validate(ConfigResource resource, AlterConfigOp change) {
        if (!change.entry.name.equals(FileThrottles.CORDON) || change.type != AlterConfigOp.OpType.SET) return;
        List<String> given = entries(change.entry.value());
        if (given.equals(List.of("*")) || logDirs(Integer.parseInt(resource.name())).containsAll(given)) return;
        throw new ApiException("All entries in cordoned.log.dirs must be present in log.dirs or log.dir");
    }

    /** Null if the broker has no such replica. */
    private Long size(int broker, TopicPartition name) {
        Partition partition = partitions.get(name);
        if (partition == null || !partition.replicas.contains(broker)) return null;
        String size = facts.getProperty("size." + name.topic() + "." + broker);
        return size != null ? Long.parseLong(size) : partition.isr.contains(broker) ? partition.bytes : partition.copied;
    }

    private Map<TopicPartition, Long> sizes(int broker) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        partitions.forEach((name, each) -> {
            if (each.replicas.contains(broker)) sizes.put(name, size(broker, name));
        });
        return sizes;
    }

    private long diskRate(int broker) {
        ConfigEntry limit = throttles.describeDiskRate("" + broker, false);
        long speed = Long.parseLong(facts.getProperty("diskSpeed", "1000000000"));
        return limit == null ? speed : Math.min(speed, Long.parseLong(limit.value()));
    }

    private long deleteDelay() { return Long.parseLong(facts.getProperty("deleteDelay", "60000")); }

    private boolean isDenied(String right) { return fact("denied", "").contains(right); }

    private void logIn() {
        for (String name : facts.stringPropertyNames()) {
            String key = name.substring(name.indexOf('.') + 1);
            Object found = name.startsWith("client.") ? client.get(key)
                : name.startsWith("variable.") ? System.getenv(key) : facts.get(name);
            if (!facts.get(name).equals(String.valueOf(found))) throw new AuthenticationException("Authentication failed");
        }
    }

    private void authorize(String right) {
        if (isDenied(right)) throw new ClusterAuthorizationException("Request Request(processor=0, buffer=null) is not authorized.");
    }

    private void needLaterVersion() {
        if (facts.containsKey("version")) throw new UnsupportedVersionException("the broker does not know this request");
    }

    /** Makes the response to a read take the next of the `delays`. */
    private synchronized <T> Result<T> delayed(KafkaFuture<T> response) {
        if (!delays.equals(facts.getProperty("delays", "0"))) delayed = 0;
        delays = facts.getProperty("delays", "0");
        List<Integer> all = numbers(delays);
        return ((Result<T>) response).after(all.get(Math.min(delayed++, all.size() - 1)));
    }

    // Questions

    @Override
    public DescribeClusterResult describeCluster() { return describeCluster(new DescribeClusterOptions()); }

    @Override
    public synchronized DescribeClusterResult describeCluster(DescribeClusterOptions options) {
        Result<Collection<Node>> answer = delayed(this.<Collection<Node>>ask(false, () -> {
            if (options.includesFenced) needLaterVersion();
            boolean isLate = facts.containsKey("late") && (options.includesFenced || options.includesOperations);
            if (isLate) throw new TimeoutException("no answer");
            return nodes(options.includesFenced ? registered() : brokers);
        }));
        Set<AclOperation> rights = new HashSet<>(Set.of(AclOperation.values()));
        if (isDenied("Alter")) rights.remove(AclOperation.ALTER);
        if (isDenied("AlterConfigs")) rights.remove(AclOperation.ALTER_CONFIGS);
        if (isDenied("DescribeConfigs.cluster")) rights.remove(AclOperation.DESCRIBE_CONFIGS);
        return new DescribeClusterResult(
            answer, answer.then(facts.getProperty("id", "file"), null), answer.then(options.includesOperations ? rights : null, null));
    }

    public DescribeMetadataQuorumResult describeMetadataQuorum() {
        return new DescribeMetadataQuorumResult(ask(true, () -> {
            needLaterVersion();
            if (facts.getProperty("voters", "").equals("-")) throw new TimeoutException("no answer");
            authorize("Describe");
            List<QuorumInfo.ReplicaState> voters = replicaStates("voters", "9:1:1:1"), observers = replicaStates("observers", "");
            List<Integer> others = Partition.without(brokers, silent);
            for (List<QuorumInfo.ReplicaState> named : List.of(voters, observers)) {
                named.forEach(each -> others.remove(Integer.valueOf(each.replicaId())));
            }
            long now = voters.get(0).lastFetchTimestamp().orElse(-1);
            others.forEach(broker -> observers.add(new QuorumInfo.ReplicaState(broker + ":1:" + now + ":" + now)));
            return new QuorumInfo(voters, observers);
        }));
    }

    private List<QuorumInfo.ReplicaState> replicaStates(String name, String otherwise) {
        return fact(name, otherwise).stream().filter(text -> !text.isEmpty()).map(QuorumInfo.ReplicaState::new)
            .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public Map<MetricName, Metric> metrics() {
        Map<MetricName, Metric> metrics = new HashMap<>();
        for (String name : facts.stringPropertyNames()) {
            if (name.startsWith("metric.")) metrics.put(new MetricName(name.split("\\.")[1]), () -> Double.valueOf(facts.getProperty(name)));
        }
        return metrics;
    }

    @Override
    public DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources) {
        return describeConfigs(resources, new DescribeConfigsOptions());
    }

    /** The first broker answers for topics, with its own number for those that have none. */
    @Override
    public synchronized DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions how) {
        Result<Void> answer = delayed(this.<Void>ask(false, () -> null));
        return new DescribeConfigsResult(each(resources, resource -> {
            boolean isTopic = resource.type() == ConfigResource.Type.TOPIC;
            if (isTopic && isDenied("DescribeConfigs")) return answer.then(null, new TopicAuthorizationException(resource.name()));
            if (!isTopic && isDenied("DescribeConfigs.cluster")) return answer.then(null, new ClusterAuthorizationException("denied"));
            if (!isTopic && !answers(resource)) return answer.then(null, new TimeoutException("no answer"));
            if (resource.name().isEmpty()) return answer.then(throttles.describeDefaults(), null);
            if (resource.type() == ConfigResource.Type.BROKER_LOGGER) {
                ConfigEntry level = new ConfigEntry(facts.getProperty("level." + resource.name(), "INFO"), ConfigEntry.ConfigSource.DEFAULT_CONFIG);
                return answer.then(new Config(Map.of(LOGGER, level)), null);
            }
            String own = facts.getProperty("minimum." + resource.name());
            if ("-".equals(own)) return answer.then(null, new TimeoutException("no answer"));
            ConfigEntry entry = new ConfigEntry(
                own != null ? own : isTopic ? facts.getProperty("minimum." + brokers.get(0), "1") : "1",
                isTopic && own != null ? ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG : ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
            Map<String, ConfigEntry> entries = new HashMap<>(Map.of("min.insync.replicas", entry));
            entries.put(FileThrottles.name(resource), describeThrottle(resource, how.includesSynonyms));
            entries.put("listeners", new ConfigEntry(facts.getProperty("listeners"), ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG));
            entries.put(
                "controller.quorum.voters", new ConfigEntry(facts.getProperty("controllers"), ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG));
            String broker = isTopic ? brokers.get(0).toString() : resource.name();
            String version = facts.getProperty("version." + broker, facts.getProperty("version", "4.4"));
            (isTopic ? NEW_TOPIC_SETTINGS : NEW_BROKER_SETTINGS).forEach((name, since) -> {
                if (version.compareTo(since) >= 0) entries.put(name, new ConfigEntry("1", ConfigEntry.ConfigSource.DEFAULT_CONFIG));
            });
            entries.computeIfPresent(FileThrottles.CORDON, (name, any) -> describeCordon(broker, how.includesSynonyms));
            entries.put(FileThrottles.LEASE, isTopic ? null : throttles.describeDiskRate(broker, how.includesSynonyms));
            entries.put(
                "log.segment.delete.delay.ms", new ConfigEntry("" + deleteDelay(), ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG));
            String directories = disks(Integer.parseInt(broker)).stream().map(disk -> disk[0]).collect(Collectors.joining(","));
            if (!isTopic) addStatic(entries, broker, directories);
            if (facts.containsKey("staticFollower." + resource.name())) {
                entries.put("follower.replication.throttled.rate", new ConfigEntry(
                    facts.getProperty("staticFollower." + resource.name()), ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG));
            }
            if (facts.containsKey("follower." + resource.name())) {
                entries.put(FileThrottles.name(resource).replace("leader", "follower"), new ConfigEntry(
                    facts.getProperty("follower." + resource.name()),
                    isTopic ? ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG : ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG));
            }
            return answer.then(new Config(entries), null);
        }));
    }

    private void addStatic(Map<String, ConfigEntry> entries, String broker, String directories) {
        Map<String, String> values = new HashMap<>(Map.of("log.dirs", directories, "process.roles", "broker"));
        values.put("metadata.log.dir", null);
        values.forEach((name, value) -> entries.put(
            name, new ConfigEntry(facts.getProperty(name + "." + broker, value), ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG)));
    }

    /** Kafka's ConfigHelper copies the values first. Then it waits for the lock of a running change, to read sources and synonyms. */
    private ConfigEntry describeCordon(String broker, boolean withSynonyms) {
        ConfigEntry present = throttles.describeCordon(broker, withSynonyms);
        if (!formerCordons.containsKey(broker)) return present;
        ConfigEntry torn = new ConfigEntry(formerCordons.remove(broker), present.source());
        torn.synonyms = present.synonyms;
        return torn;
    }

    private ConfigEntry describeThrottle(ConfigResource resource, boolean withSynonyms) {
        ConfigEntry present = throttles.describe(resource), former = formerRates.remove(resource);
        if (present == null || resource.type() == ConfigResource.Type.TOPIC) return present;
        ConfigEntry told = former == null ? present : new ConfigEntry(former.value(), present.source());
        if (withSynonyms) told.synonyms = List.of(new ConfigEntry.ConfigSynonym(present));
        return told;
    }

    /** The settings of a broker are read and changed through that broker. Any one serves for the defaults of all. */
    private boolean answers(ConfigResource broker) {
        if (broker.name().isEmpty()) return true;
        return brokers.contains(Integer.valueOf(broker.name())) && !silent.contains(Integer.valueOf(broker.name()));
    }

    @Override
    public ListOffsetsResult listOffsets(Map<TopicPartition, OffsetSpec> asked) {
        Result<Void> answer = (Result<Void>) this.<Void>ask(false, () -> null);
        return new ListOffsetsResult(each(asked.keySet(), name -> {
            int leader = partitions.containsKey(name) ? partitions.get(name).leader : -1;
            if (leader < 0 || silent.contains(leader)) return answer.then(null, new TimeoutException("no answer"));
            OffsetSpec.Kind kind = asked.get(name).kind;
            long offset = Long.parseLong(fact("offsets." + name.topic(), "0,10").get(kind == OffsetSpec.Kind.LATEST ? 1 : 0));
            if (kind == OffsetSpec.Kind.TIMESTAMP && !fact("recent", "").contains(name.topic())) offset = -1;
            if (kind == OffsetSpec.Kind.MAX_TIMESTAMP) {
                // Kafka hides a record beyond the high watermark.
                boolean isHidden = partitions.get(name).bytes == 0 || fact("uncommitted", "").contains(name.topic());
                offset = isHidden ? -1 : offset;
            }
            return answer.then(new ListOffsetsResult.ListOffsetsResultInfo(offset), null);
        }));
    }

    @Override
    public ListTopicsResult listTopics(ListTopicsOptions options) {
        return new ListTopicsResult(delayed(ask(false, () -> topics("listed"))));
    }

    private Set<String> topics(String state) {
        return partitions.keySet().stream().filter(name -> partitions.get(name).state.equals(state)).map(TopicPartition::topic)
            .collect(Collectors.toSet());
    }

    @Override
    public DescribeTopicsResult describeTopics(Collection<String> topics) { return describeTopics(topics, new DescribeTopicsOptions()); }

    @Override
    public DescribeTopicsResult describeTopics(Collection<String> topics, DescribeTopicsOptions options) {
        Function<String, Set<AclOperation>> rights = topic -> !options.includesOperations ? null
            : isDenied("AlterConfigs." + topic) ? Set.of(AclOperation.DESCRIBE) : Set.of(AclOperation.values());
        Map<String, List<TopicPartitionInfo>> found = new HashMap<>();
        Set<String> denied = new HashSet<>();
        KafkaFuture<Void> answer = ask(false, () -> {
            descriptions++;
            partitions.forEach((name, each) -> found.computeIfAbsent(name.topic(), topic -> new ArrayList<>()).add(describe(name, each)));
            found.keySet().retainAll(topics("listed"));
            denied.addAll(topics("denied"));
            return null;
        });
        return new DescribeTopicsResult(each(topics, topic -> ((Result<Void>) answer).then(
            found.containsKey(topic) ? new TopicDescription(found.get(topic), rights.apply(topic)) : null,
            denied.contains(topic) ? new TopicAuthorizationException(topic) : new UnknownTopicOrPartitionException(topic))));
    }

    private TopicPartitionInfo describe(TopicPartition name, Partition partition) {
        String[] stale = facts.getProperty("stale." + name.topic(), "-:-:0").split(":");
        boolean isStale = descriptions <= Integer.parseInt(stale[2]);
        return new TopicPartitionInfo(
            name.partition(), partition.leader < 0 ? null : new Node(partition.leader),
            nodes(isStale ? numbers(stale[0]) : partition.replicas), nodes(isStale ? numbers(stale[1]) : partition.isr));
    }

    @Override
    public DescribeLogDirsResult describeLogDirs(Collection<Integer> asked) {
        return new DescribeLogDirsResult(each(asked, broker -> delayed(broker, ask(false, () -> {
            if (silent.contains(broker)) throw new TimeoutException("no answer");
            authorize("Describe");
            Map<String, LogDirDescription> directories = layout.describe(broker, disks(broker), sizes(broker));
            isTorn = facts.containsKey("torn." + broker) && !isTorn;
            if (isTorn) directories.values().forEach(each -> each.replicaInfos().values().removeIf(ReplicaInfo::isFuture));
            return directories;
        }))));
    }

    /** One broker that does not respond fails the replicas of all. */
    @Override
    public DescribeReplicaLogDirsResult describeReplicaLogDirs(Collection<TopicPartitionReplica> asked, DescribeReplicaLogDirsOptions how) {
        Map<Integer, Map<String, LogDirDescription>> described = new HashMap<>();
        KafkaFuture<Void> answer = ask(false, () -> {
            authorize("Describe");
            for (TopicPartitionReplica replica : asked) {
                if (!brokers.contains(replica.brokerId()) || silent.contains(replica.brokerId())) throw new TimeoutException("no answer");
                described.computeIfAbsent(replica.brokerId(), broker -> layout.describe(broker, disks(broker), sizes(broker)));
            }
            return null;
        });
        return new DescribeReplicaLogDirsResult(each(asked, replica -> {
            DescribeReplicaLogDirsResult.ReplicaLogDirInfo info = new DescribeReplicaLogDirsResult.ReplicaLogDirInfo();
            described.getOrDefault(replica.brokerId(), Map.of()).forEach((path, directory) -> {
                ReplicaInfo log = directory.replicaInfos().get(new TopicPartition(replica.topic(), replica.partition()));
                if (log != null && log.isFuture()) info.future = path;
                else if (log != null) info.current = path;
            });
            return delayed(replica.brokerId(), ((Result<Void>) answer).then(info, null));
        }));
    }

    private <T> KafkaFuture<T> delayed(int broker, KafkaFuture<T> response) {
        return ((Result<T>) response).after(Integer.parseInt(facts.getProperty("delay." + broker, "0")));
    }

    @Override
    public ListPartitionReassignmentsResult listPartitionReassignments() {
        return new ListPartitionReassignmentsResult(ask(true, () -> {
            if (facts.containsKey("slowRelay")) throw new TimeoutException("no answer");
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
        passGate();
        Map<TopicPartition, RuntimeException> problems = new HashMap<>();
        KafkaFuture<Void> answer = ask(true, () -> {
            table = null;
            authorize("Alter");
            changes += " replicas";
            wishes.forEach((name, wish) -> {
                Partition partition = partitions.get(name);
                List<Integer> goal = wish.map(NewPartitionReassignment::targetReplicas).orElse(null);
                if (partition == null) {
                    problems.put(name, new UnknownTopicOrPartitionException("no " + name));
                } else if (goal == null && !partition.isMoving()) {
                    problems.put(name, new NoReassignmentInProgressException("no reassignment is in progress"));
                } else if (goal == null) {
                    partition.cancel();
                } else if (goal.isEmpty() || new HashSet<>(goal).size() < goal.size() || !registered().containsAll(goal)) {
                    problems.put(name, new InvalidReplicaAssignmentException("no such brokers"));
                } else if (goal.stream().anyMatch(broker -> disks(broker).stream().allMatch(disk -> disk[1].equals("cordoned")))) {
                    problems.put(name, new InvalidReplicaAssignmentException("It has a broker, but all its log directories are cordoned."));
                } else {
                    for (int broker : Partition.without(goal, partition.replicas)) {
                        if (disks(broker).size() > 1) layout.create(broker, name, disks(broker), sizes(broker));
                    }
                    partition.reassign(goal);
                }
            });
            return null;
        });
        return new AlterPartitionReassignmentsResult(
            each(wishes.keySet(), name -> ((Result<Void>) answer).then(null, problems.get(name))));
    }

    @Override
    public AlterReplicaLogDirsResult alterReplicaLogDirs(Map<TopicPartitionReplica, String> wishes, AlterReplicaLogDirsOptions options) {
        Map<TopicPartitionReplica, RuntimeException> problems = new HashMap<>();
        KafkaFuture<Void> answer = ask(false, () -> {
            authorize("Alter");
            changes += " disks";
            wishes.forEach((replica, path) -> {
                int broker = replica.brokerId();
                TopicPartition name = new TopicPartition(replica.topic(), replica.partition());
                try {
                    if (!answers(new ConfigResource(ConfigResource.Type.BROKER, "" + broker))) throw new TimeoutException("no answer");
                    if (facts.containsKey("endsMoves") && !hasEndedMoves) layout.finish(broker, name);
                    layout.move(broker, name, path, disks(broker), size(broker, name) != null, deleteDelay());
                } catch (ApiException problem) {
                    problems.put(replica, problem);
                }
            });
            hasEndedMoves |= facts.containsKey("endsMoves");
            return null;
        });
        ((Result<Void>) answer).after(Integer.parseInt(facts.getProperty("moveDelay", "0")));
        return new AlterReplicaLogDirsResult(each(wishes.keySet(), name -> ((Result<Void>) answer).then(null, problems.get(name))));
    }

    @Override
    public AlterConfigsResult incrementalAlterConfigs(Map<ConfigResource, Collection<AlterConfigOp>> wishes) {
        return incrementalAlterConfigs(wishes, new AlterConfigsOptions());
    }

    @Override
    public synchronized AlterConfigsResult incrementalAlterConfigs(
        Map<ConfigResource, Collection<AlterConfigOp>> wishes, AlterConfigsOptions options
    ) {
        if (facts.containsKey("lateChange") && !hadLateChange) {
            hadLateChange = true;
            int delay = Integer.parseInt(facts.getProperty("lateChange"));
            CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS).execute(() -> incrementalAlterConfigs(wishes));
            return new AlterConfigsResult(each(wishes.keySet(), resource -> new Result<Void>(null, null).after(delay + 200)));
        }
        return new AlterConfigsResult(each(wishes.keySet(), resource -> ask(true, () -> {
            if (!options.onlyValidates) changes += " settings";
            if (resource.type() != ConfigResource.Type.TOPIC) {
                if (!answers(resource)) throw new TimeoutException("no answer");
                authorize("AlterConfigs");
            } else if (isDenied("AlterConfigs." + resource.name())) {
                throw new TopicAuthorizationException(resource.name());
            }
            if (facts.containsKey("policy")) throw new ApiException("the policy forbids it");
            if (resource.type() == ConfigResource.Type.BROKER_LOGGER) {
                wishes.get(resource).forEach(change -> setLevel(resource.name(), change));
                return null;
            }
            wishes.get(resource).forEach(change -> validate(resource, change));
            boolean isLost = options.onlyValidates || facts.containsKey("deaf." + resource.name());
            FileThrottles changed = isLost ? new FileThrottles(throttles.toString()) : throttles;
            String cordon = throttles.describeCordon(resource.name(), false).value();
            if (!isLost && facts.containsKey("tornRate")) formerRates.put(resource, throttles.describe(resource));
            wishes.get(resource).forEach(change -> changed.alter(resource, change));
            boolean isNew = !cordon.equals(throttles.describeCordon(resource.name(), false).value());
            if (isNew && facts.containsKey("tornCordon")) formerCordons.put(resource.name(), cordon);
            return null;
        })));
    }

    private void setLevel(String broker, AlterConfigOp change) {
        if (!change.entry.name.equals(LOGGER)) throw new ApiException("Logger " + change.entry.name + " does not exist!");
        String level = change.type == AlterConfigOp.OpType.SET ? change.entry.value() : "INFO";
        factsLine = (factsLine.replaceAll("(^| )level\\." + broker + "=\\S*", "") + " level." + broker + "=" + level).trim();
    }

    @Override
    public ElectLeadersResult electLeaders(ElectionType type, Set<TopicPartition> asked) {
        return new ElectLeadersResult(ask(true, () -> {
            table = null;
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

    /** An answer that is there at once, unless it is delayed. A broker that would not answer needs no time to do so. */
    private static final class Result<T> extends KafkaFuture<T> {
        private final T value;
        private final RuntimeException problem;
        private long arrival = System.nanoTime();

        Result(T value, RuntimeException problem) {
            this.value = value;
            this.problem = problem;
        }

        Result<T> after(int milliseconds) {
            arrival += TimeUnit.MILLISECONDS.toNanos(milliseconds);
            return this;
        }

        /** The answer for a part of what was asked. */
        <Part> KafkaFuture<Part> then(Part value, RuntimeException reason) {
            Result<Part> part = problem != null ? new Result<>(null, problem) : new Result<>(value, value == null ? reason : null);
            part.arrival = arrival;
            return part;
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            TimeUnit.NANOSECONDS.sleep(arrival - System.nanoTime());
            if (problem != null) throw new ExecutionException(problem);
            return value;
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, java.util.concurrent.TimeoutException {
            boolean isLate = arrival - System.nanoTime() > Math.max(0, unit.toNanos(timeout));
            if (isLate) unit.sleep(timeout);
            if (isLate || problem instanceof TimeoutException) throw new java.util.concurrent.TimeoutException();
            return get();
        }

        @Override
        public boolean cancel(boolean mayInterrupt) { return false; }

        @Override
        public boolean isCancelled() { return false; }

        @Override
        public boolean isDone() { return System.nanoTime() - arrival >= 0; }
    }
}
