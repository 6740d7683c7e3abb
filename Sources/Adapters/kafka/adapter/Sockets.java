package muster.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The TCP sockets of this network namespace, as Linux lists them. */
final class Sockets {
    private static final List<Path> TABLES = List.of(Path.of("/proc/self/net/tcp6"), Path.of("/proc/self/net/tcp"));
    /** Columns of these tables. */
    private static final int LOCAL = 1, REMOTE = 2, STATE = 3, INODE = 9;
    private static final String ESTABLISHED = "01", LISTENING = "0A";

    private Sockets() {}

    /** Whether a host has an address in this namespace. */
    static boolean isLocal(String host) throws IOException {
        for (InetAddress address : InetAddress.getAllByName(host)) {
            if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) return true;
        }
        return false;
    }

    /** The inode of the socket that is bound to one of these addresses. A wildcard address matches only a wildcard address. */
    static Optional<String> inode(List<InetAddress> addresses, int port) throws IOException {
        boolean isWildcard = addresses.stream().anyMatch(InetAddress::isAnyLocalAddress);
        for (String[] row : listening()) {
            if (port(row[LOCAL]) != port) continue;
            InetAddress bound = address(row[LOCAL].split(":")[0]);
            if (isWildcard ? bound.isAnyLocalAddress() : addresses.contains(bound)) return Optional.of(row[INODE]);
        }
        return Optional.empty();
    }

    static boolean isListening(String inode) throws IOException { return listening().stream().anyMatch(row -> row[INODE].equals(inode)); }

    static boolean isListening(int port) throws IOException { return listening().stream().anyMatch(row -> port(row[LOCAL]) == port); }

    /** Whether any process has a connection to one of these ports. */
    static boolean isConnected(Set<Integer> ports) throws IOException {
        for (Path table : TABLES) {
            try (Stream<String[]> rows = rows(table)) {
                if (rows.anyMatch(row -> row[STATE].equals(ESTABLISHED) && ports.contains(port(row[REMOTE])))) return true;
            }
        }
        return false;
    }

    /** Listening sockets come first, so a broker's thousands of connections are not read. */
    private static List<String[]> listening() throws IOException {
        List<String[]> found = new ArrayList<>();
        for (Path table : TABLES) {
            try (Stream<String[]> rows = rows(table)) {
                rows.takeWhile(row -> row[STATE].equals(LISTENING)).forEach(found::add);
            }
        }
        return found;
    }

    private static Stream<String[]> rows(Path table) throws IOException {
        if (!Files.exists(table)) return Stream.empty();
        return Files.lines(table).skip(1).map(line -> line.trim().split(" +")).filter(row -> row.length > INODE);
    }

    private static int port(String endpoint) { return Integer.parseInt(endpoint.split(":")[1], 16); }

    /** Linux prints an address as words of 32 bits, in the host's byte order. */
    private static InetAddress address(String digits) throws UnknownHostException {
        ByteBuffer bytes = ByteBuffer.allocate(digits.length() / 2).order(ByteOrder.nativeOrder());
        for (int first = 0; first < digits.length(); first += 8) bytes.putInt(Integer.parseUnsignedInt(digits, first, first + 8, 16));
        return InetAddress.getByAddress(bytes.array());
    }
}
