package muster.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;

/**
 * Tells one run of the local broker from the next.
 *
 * <p>Kafka tells clients neither a broker's epoch nor its start time. But each run opens a new socket, and Linux shows the socket's inode
 * to every user of the same network namespace, also in another container of a Pod. A proxy's socket survives the restart, so the run is
 * unknown unless the broker's configs show that the socket is its own.
 */
final class Run {
    /** Inodes of sockets start again at each boot. */
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Pattern LISTENER = Pattern.compile("://\\[?([^,\\]]*)]?:([0-9]{1,5})"), PORT = Pattern.compile(":([0-9]{1,5})\\b");
    private static final List<String> CONTROLLER_ADDRESSES =
        List.of("controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect");
    /** How long a search that has found no socket is not repeated. Kafka logs each denied request, so those are rarer. */
    private static final int RETRY_SECONDS = 10, DENIED_RETRY_SECONDS = 60;

    /** The inode of the broker's socket; null if it was not found. */
    private String socket;
    private Cached<Boolean> failedSearch = Cached.unknown();

    Optional<String> read(Admin admin, Node own, boolean isFresh) throws InterruptedException {
        try {
            if (socket != null && !Sockets.isListening(socket)) socket = null;
            if (socket == null && (isFresh || failedSearch.hasExpired()) && Sockets.isLocal(own.host())) search(admin, own);
            return socket == null ? Optional.empty() : Optional.of(Files.readAllLines(BOOT_ID).get(0) + "/" + socket);
        } catch (IOException | ExecutionException | TimeoutException unknown) {
            if (unknown.getCause() instanceof ClusterAuthorizationException) failedSearch = new Cached<>(true, DENIED_RETRY_SECONDS);
            return Optional.empty();
        }
    }

    private void search(Admin admin, Node own) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        if (!Sockets.isListening(own.port())) return;
        ConfigResource broker = ThrottleSettings.broker(own.id());
        Config configs = admin.describeConfigs(Set.of(broker)).values().get(broker).get(Looks.PATIENCE_SECONDS, TimeUnit.SECONDS);
        Optional<String> found = listener(configs, own.port());
        // A proxy may have the very address that the broker has in another namespace. Only the broker connects to a controller.
        if (found.isPresent() && Sockets.isConnected(controllerPorts(configs))) socket = found.get();
        else failedSearch = new Cached<>(true, RETRY_SECONDS);
    }

    /** The socket that is bound as the broker's listener for this port is. */
    private static Optional<String> listener(Config configs, int port) throws IOException {
        for (Matcher listener = LISTENER.matcher(value(configs, "listeners")); listener.find();) {
            if (Integer.parseInt(listener.group(2)) != port) continue;
            String host = listener.group(1).isEmpty() ? "0.0.0.0" : listener.group(1);
            Optional<String> found = Sockets.inode(List.of(InetAddress.getAllByName(host)), port);
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private static Set<Integer> controllerPorts(Config configs) {
        Set<Integer> ports = new HashSet<>();
        for (String name : CONTROLLER_ADDRESSES) {
            String withoutIPv6 = value(configs, name).replaceAll("\\[[^]]*]", "");
            PORT.matcher(withoutIPv6).results().forEach(port -> ports.add(Integer.valueOf(port.group(1))));
        }
        return ports;
    }

    private static String value(Config configs, String name) {
        ConfigEntry entry = configs.get(name);
        return entry == null || entry.value() == null ? "" : entry.value();
    }
}
