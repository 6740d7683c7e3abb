package muster.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Tells one run of the own broker from the next.
 *
 * <p>Kafka tells clients neither a broker's epoch nor its start time. But each run opens a new socket, and Linux shows the socket's number
 * to every user of the same network, also in another container of a Pod. The run of a broker on another host stays unknown.
 */
final class Run {
    /** The numbers of sockets start again at each boot. */
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** The last socket that Kafka was asked about, and the run that it stands for. */
    private String socket;
    private Optional<String> run = Optional.empty();

    Optional<String> read(Admin admin, Node own) throws InterruptedException {
        try {
            Optional<String> found = ListeningSockets.inode(own.host(), own.port());
            if (found.isEmpty()) return found;
            if (found.get().equals(socket)) return run;
            run = listensItself(admin, own) ? Optional.of(Files.readAllLines(BOOT_ID).get(0) + "/" + found.get()) : Optional.empty();
            socket = found.get();
            return run;
        } catch (IOException | ExecutionException | TimeoutException unknown) {
            return Optional.empty();
        }
    }

    /** False if the advertised port is a proxy's, whose socket says nothing about the broker. */
    private static boolean listensItself(Admin admin, Node own) throws InterruptedException, ExecutionException, TimeoutException {
        ConfigResource broker = ThrottleSettings.broker(own.id());
        ConfigEntry listeners =
            admin.describeConfigs(Set.of(broker)).values().get(broker).get(Looks.PATIENCE_SECONDS, TimeUnit.SECONDS).get("listeners");
        if (listeners == null || listeners.value() == null) return false;
        return Arrays.stream(listeners.value().split(",")).anyMatch(listener -> listener.trim().endsWith(":" + own.port()));
    }
}
