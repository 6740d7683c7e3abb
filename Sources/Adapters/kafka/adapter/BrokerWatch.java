package muster.kafka;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Tells the agent at once that the local broker has stopped.
 *
 * <p>It keeps a connection open on which nothing is sent. Kafka also closes idle connections, so only the refusal of the next one is
 * proof. A paused broker closes nothing.
 */
final class BrokerWatch {
    private static final int CONNECT_MILLISECONDS = 2000, PAUSE_MILLISECONDS = 1000, RETRY_SECONDS = 60;
    /** A process that is killed may close its listener after its connections. */
    private static final int QUICK_ATTEMPTS = 3;

    private Thread watcher;
    private volatile Cached<Boolean> failure = Cached.unknown();

    /** Begins to watch the first of these addresses that is on this host, unless a watch is running. The broker has just responded. */
    void keep(List<InetSocketAddress> addresses) {
        if (!"1".equals(System.getenv("MUSTER_DOWN_PIPE")) || watcher != null && watcher.isAlive() || !failure.hasExpired()) return;
        watcher = new Thread(() -> watch(addresses), "broker");
        watcher.setDaemon(true);
        watcher.start();
    }

    private void watch(List<InetSocketAddress> addresses) {
        try {
            for (InetSocketAddress address : addresses) {
                if (!Sockets.isLocal(address.getHostString())) continue;
                if (!awaitStop(new InetSocketAddress(address.getHostString(), address.getPort()))) continue;
                try (OutputStream agent = new FileOutputStream("/proc/self/fd/5", true)) {
                    agent.write("down\n".getBytes(StandardCharsets.UTF_8));
                }
                return;
            }
        } catch (IOException | InterruptedException problem) {
            // The next poll that fails tells the agent instead.
        }
        failure = new Cached<>(true, RETRY_SECONDS);
    }

    /** Returns false if nothing listens there at the start. */
    private static boolean awaitStop(InetSocketAddress address) throws IOException, InterruptedException {
        for (long attempts = 0;; attempts++) {
            try (Socket socket = new Socket()) {
                try {
                    socket.connect(address, CONNECT_MILLISECONDS);
                } catch (ConnectException refused) {
                    return attempts > 0;
                } catch (SocketException reset) {
                    // The listener has closed with this connection in its queue.
                    if (attempts >= QUICK_ATTEMPTS) throw reset;
                    continue;
                }
                Cached<Boolean> opened = new Cached<>(true, 1);
                awaitEnd(socket);
                if (opened.hasExpired()) attempts = 0;
            }
            // A proxy may accept connections and close them for as long as its broker is away.
            if (attempts >= QUICK_ATTEMPTS) Thread.sleep(PAUSE_MILLISECONDS);
        }
    }

    private static void awaitEnd(Socket socket) {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException reset) {
            // That ends it, too.
        }
    }
}
