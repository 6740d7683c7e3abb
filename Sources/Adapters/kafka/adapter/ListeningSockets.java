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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The TCP sockets that listen in this network namespace, as Linux lists them. */
final class ListeningSockets {
    private static final List<Path> TABLES = List.of(Path.of("/proc/self/net/tcp6"), Path.of("/proc/self/net/tcp"));
    /** Columns of these tables. */
    private static final int ADDRESS = 1, STATE = 3, INODE = 9;
    private static final String LISTENING = "0A";

    private ListeningSockets() {}

    /** The number of the socket that takes connections to an address; empty if there is none, or if the address is another host's. */
    static Optional<String> inode(String host, int port) throws IOException {
        List<InetAddress> local = new ArrayList<>();
        for (InetAddress address : InetAddress.getAllByName(host)) {
            if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) local.add(address);
        }
        if (local.isEmpty()) return Optional.empty();
        for (Path table : TABLES) {
            for (String[] row : rows(table)) {
                String[] endpoint = row[ADDRESS].split(":");
                if (Integer.parseInt(endpoint[1], 16) != port) continue;
                InetAddress bound = address(endpoint[0]);
                if (bound.isAnyLocalAddress() || local.contains(bound)) return Optional.of(row[INODE]);
            }
        }
        return Optional.empty();
    }

    /** Listening sockets come first, so a broker's thousands of connections are not read. */
    private static List<String[]> rows(Path table) throws IOException {
        if (!Files.exists(table)) return List.of();
        try (Stream<String> lines = Files.lines(table)) {
            return lines.skip(1).map(line -> line.trim().split(" +")).takeWhile(row -> row.length > INODE && row[STATE].equals(LISTENING))
                .collect(Collectors.toList());
        }
    }

    /** Linux prints an address as words of 32 bits, in the host's byte order. */
    private static InetAddress address(String digits) throws UnknownHostException {
        ByteBuffer bytes = ByteBuffer.allocate(digits.length() / 2).order(ByteOrder.nativeOrder());
        for (int first = 0; first < digits.length(); first += 8) bytes.putInt(Integer.parseUnsignedInt(digits, first, first + 8, 16));
        return InetAddress.getByAddress(bytes.array());
    }
}
