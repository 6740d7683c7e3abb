package muster.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/** The way to the brokers, through Kafka's own client. It is opened when it is needed, and again after a failure. */
final class Connection {
    private static final String REQUEST_TIMEOUT = "request.timeout.ms", CALL_TIMEOUT = "default.api.timeout.ms";

    /** Addresses of brokers, that of the own one first. */
    private final String bootstrap;
    /** What Kafka's tools take as --command-config; null: nothing. */
    private final Path settings;
    /** The broker beside the agent; null: the one at the first address. */
    private final Integer broker;
    /** Ends the default client ID. Kafka warns if two clients of one JVM have the same. */
    private final String suffix;
    private final PollMemory memory;
    private Admin admin;
    /** {@link ClientFile#advice} */
    private volatile String encodingAdvice = "";
    /** Whether a broker has ever listed the cluster. The security settings are right then. */
    private boolean wasAdmitted;
    private boolean isForCommand;
    private String clusterId = "";
    /** The ID of the broker that was last found at the first address; null if none was. */
    private Integer lastFound;

    private Connection(String bootstrap, Path settings, Integer broker, String suffix, PollMemory memory) {
        this.bootstrap = bootstrap;
        this.settings = settings;
        this.broker = broker;
        this.suffix = suffix;
        this.memory = memory;
    }

    static Connection from(String[] arguments) {
        String bootstrap = null;
        Path settings = null;
        Integer broker = null;
        for (int index = 0; index < arguments.length; index += 2) {
            if (index + 1 == arguments.length) throw new IllegalArgumentException(arguments[index] + " needs a value");
            String value = arguments[index + 1];
            switch (arguments[index]) {
                case "--bootstrap": bootstrap = value; break;
                case "--command-config": settings = Path.of(value); break;
                case "--broker": broker = number(value); break;
                default: throw new IllegalArgumentException("unknown option " + arguments[index]);
            }
        }
        if (bootstrap == null) throw new IllegalArgumentException("--bootstrap is missing");
        for (String address : bootstrap.split(",")) port(address);
        return new Connection(bootstrap, settings, broker, "", new PollMemory());
    }

    /** A second connection with the same settings. */
    Connection forChanges() { return new Connection(bootstrap, settings, broker, "-changes", memory); }

    /** Both connections share it. */
    PollMemory memory() { return memory; }

    private static int number(String text) {
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException problem) {
            throw new IllegalArgumentException("\"" + text + "\" is not a number");
        }
    }

    private static int port(String address) {
        int colon = address.lastIndexOf(':');
        if (colon < 1) throw new IllegalArgumentException("\"" + address + "\" is not HOST:PORT");
        return number(address.substring(colon + 1));
    }

    private static String host(String address) { return address.substring(0, address.lastIndexOf(':')).replaceAll("^\\[|]$", ""); }

    /** Where the broker beside the agent may listen: at the address that it advertises, or at the first one if that is no other broker's. */
    List<InetSocketAddress> listeners(Node own, List<Node> brokers) {
        String first = bootstrap.split(",")[0];
        InetSocketAddress advertised = InetSocketAddress.createUnresolved(own.host(), own.port());
        boolean mayBeOther = own.port() != port(first) && brokers.stream().anyMatch(node -> node.port() == port(first));
        return mayBeOther ? List.of(advertised) : List.of(advertised, InetSocketAddress.createUnresolved(host(first), port(first)));
    }

    Path settings() { return settings; }

    /** A command is asking, and no agent. It has other options, and no poll that must end in time. */
    void serveCommand() { isForCommand = true; }

    synchronized Admin admin() throws IOException {
        if (admin != null) return admin;
        ClientFile file = settings == null ? null : new ClientFile(settings);
        encodingAdvice = file == null ? "" : file.advice;
        admin = open(file == null ? new Properties() : file.properties);
        return admin;
    }

    private Admin open(Properties properties) {
        properties.put("bootstrap.servers", bootstrap);
        properties.putIfAbsent("client.id", "muster" + suffix);
        // A look has to end before the agent gives up on it, also if the first broker that is asked hangs.
        if (!isForCommand) properties.keySet().removeAll(Set.of(REQUEST_TIMEOUT, CALL_TIMEOUT));
        // The client refuses a call that has less time than a request.
        properties.putIfAbsent(REQUEST_TIMEOUT, Long.toString(Math.min(5000, milliseconds(properties, CALL_TIMEOUT, 5000))));
        properties.putIfAbsent(CALL_TIMEOUT, Long.toString(Math.max(12000, milliseconds(properties, REQUEST_TIMEOUT, 0))));
        // The client asks any broker that it knows. It has to forget a fenced one soon, because that one's metadata is stale.
        properties.put("metadata.max.age.ms", "5000");
        return Admin.create(properties);
    }

    /** The client names a value that is no number. */
    private static long milliseconds(Properties properties, String name, long otherwise) {
        String text = properties.getProperty(name, "").trim();
        return text.matches("[0-9]{1,10}") ? Long.parseLong(text) : otherwise;
    }

    synchronized void close() {
        if (admin != null) admin.close(Duration.ZERO);
        admin = null;
    }

    /** The brokers that are there, in the order of their numbers. */
    List<Node> brokers() throws Exception {
        DescribeClusterResult cluster = admin().describeCluster();
        List<Node> brokers, advertised = wasAdmitted ? List.of() : AdvertisedAddresses.during(cluster.nodes(), admin());
        try {
            brokers = new ArrayList<>(cluster.nodes().get());
        } catch (ExecutionException problem) {
            if (wasAdmitted || !(problem.getCause() instanceof TimeoutException)) throw problem;
            if (!advertised.isEmpty()) {
                throw new IOException("Kafka responds at " + bootstrap + ", but not at the addresses that its brokers advertise, which "
                    + "this host must reach as well: " + list(advertised));
            }
            String option = isForCommand ? "--command-config" : "--driver-kafka-command-config (driver.kafka.command_config)";
            throw new IOException(bootstrap + " " + ProtocolMismatch.of(admin()).orElseThrow(() -> problem) + " in the file for " + option);
        }
        wasAdmitted = true;
        clusterId = String.valueOf(cluster.clusterId().get());
        brokers.sort(Comparator.comparingInt(Node::id));
        return brokers;
    }

    /** Whether Redpanda has answered {@link #brokers}. It marks its cluster's id for this purpose. */
    boolean isRedpanda() { return clusterId.startsWith("redpanda."); }

    /** The ID of the cluster that has answered {@link #brokers}. */
    String clusterId() { return clusterId; }

    /** The broker beside the agent, among those that are there. */
    Node own(List<Node> brokers) {
        if (broker != null) {
            return brokers.stream().filter(node -> node.id() == broker).findFirst()
                .orElseThrow(() -> new IllegalStateException("broker " + broker + " is not among the live brokers: " + list(brokers)));
        }
        String address = bootstrap.split(",")[0], host = host(address);
        Set<InetAddress> wanted = addresses(host);
        List<Node> found = brokers.stream()
            .filter(node -> node.port() == port(address))
            .filter(node -> node.host().equalsIgnoreCase(host) || !Collections.disjoint(addresses(node.host()), wanted))
            .collect(Collectors.toList());
        if (found.size() == 1) {
            lastFound = found.get(0).id();
            return found.get(0);
        }
        throw new IllegalStateException(
            (found.isEmpty() ? "no broker" : "more than one broker") + " is at " + address
                + "; if this agent's broker is one of these, set node.broker to its ID: " + list(brokers));
    }

    /** The ID of the broker beside the agent, even if that broker has stopped since it was found. */
    int ownId(List<Node> brokers) { return broker != null ? broker : lastFound != null ? lastFound : own(brokers).id(); }

    /** The addresses of a host; if it is this one, all that it has. */
    private static Set<InetAddress> addresses(String host) {
        Set<InetAddress> addresses = new LinkedHashSet<>();
        try {
            addresses.addAll(List.of(InetAddress.getAllByName(host)));
            for (InetAddress address : List.copyOf(addresses)) {
                // Debian maps the host's name to 127.0.1.1, which no interface lists.
                if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) continue;
                NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).forEach(addresses::add);
            }
        } catch (UnknownHostException | SocketException problem) {
            // Then the names have to be the same.
        }
        return addresses;
    }

    static String list(List<Node> brokers) {
        return brokers.stream().map(node -> node.id() + " (" + node.host() + ":" + node.port() + ")").collect(Collectors.joining(", "));
    }

    /** One line that says what went wrong. It is the same each time, so that it is logged once. */
    String explain(Throwable problem) {
        if (problem instanceof ExecutionException) return explain(problem.getCause());
        if (problem instanceof TimeoutException || problem instanceof java.util.concurrent.TimeoutException) {
            return "Kafka is not responding at " + bootstrap;
        }
        if (problem instanceof NoSuchFileException) return problem.getMessage() + " does not exist";
        if (problem instanceof ClusterAuthorizationException) {
            return "Kafka's ACLs deny the request: grant the adapter's user Describe and Alter on the cluster";
        }
        StringBuilder text = new StringBuilder();
        for (Throwable each = problem; each != null; each = each.getCause()) {
            if (isFromJaasParser(each)) return "the JAAS configuration cannot be read: check the quotes and the last semicolon";
            String message = each.getMessage() == null ? each.getClass().getSimpleName() : each.getMessage();
            if (message.contains("does not support METADATA") || message.contains("endpoint of type CONTROLLER")) {
                return bootstrap + " is a controller listener: use a broker's client listener";
            }
            if (text.indexOf(message) < 0) text.append(text.length() == 0 ? "" : ": ").append(message);
        }
        String line = text.toString().replaceAll("\\s+", " ").trim();
        boolean isAboutSettings = admin == null || problem instanceof AuthenticationException;
        return (line.length() > 1000 ? line.substring(0, 1000) + "…" : line) + (isAboutSettings && !wasAdmitted ? encodingAdvice : "");
    }

    /** The parsers of `sasl.jaas.config` and of a JAAS file quote the word at which they fail. It may be a part of the password. */
    private static boolean isFromJaasParser(Throwable problem) {
        return Arrays.stream(problem.getStackTrace()).anyMatch(
            call -> call.getClassName().endsWith(".JaasConfig")
                || call.getClassName().startsWith("sun.security.provider.ConfigFile") && call.getMethodName().equals("readConfig"));
    }
}
