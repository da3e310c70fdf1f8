package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A sample of the kernel's TCP connections to the addresses of one grid. Linux keeps a connection in its table for a
 * minute after an orderly close, so samples that are less than a minute apart also show the short-lived ones. Immutable.
 *
 * @param open the established connections, each with the inode of its client socket
 * @param all the open and the recently closed connections
 */
record ConnectionTable(Map<Connection, String> open, Set<Connection> all) {
    private static final Pattern SPACES = Pattern.compile(" +");
    private static final String ESTABLISHED = "01";
    private static final String CONNECTING = "02";
    private static final String LISTENING = "0A";
    private static final int HEX_DIGITS = 8;

    /**
     * Identifies a connection.
     *
     * @param server the index of the server's address in the grid's {@link AddressBlock}
     */
    record Connection(int server, int serverPort, int clientPort) {}

    private record End(int index, int port) {
        /** Parses {@code ADDRESS:PORT}. An IPv6 socket has the IPv4 address in its last word. */
        static End parse(String text, AddressBlock addresses) {
            int colon = text.indexOf(':');
            int word = Integer.parseUnsignedInt(text, colon - HEX_DIGITS, colon, 16);
            int address = ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? word : Integer.reverseBytes(word);
            return new End(addresses.indexOf(address), Integer.parseInt(text.substring(colon + 1), 16));
        }
    }

    /** Reads the table. Connections come from 127.0.0.1, so the end in the block is the server. */
    static ConnectionTable read(AddressBlock addresses) throws IOException {
        Map<Connection, String> open = new HashMap<>();
        Set<Connection> all = new HashSet<>();
        for (Path file : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            lines.stream().skip(1).map(line -> SPACES.split(line.strip())).forEach(fields -> {
                End local = End.parse(fields[1], addresses);
                End remote = End.parse(fields[2], addresses);
                String state = fields[3];
                if (remote.index >= 0 && !state.equals(CONNECTING)) {
                    var connection = new Connection(remote.index, remote.port, local.port);
                    all.add(connection);
                    if (state.equals(ESTABLISHED)) {
                        open.put(connection, fields[9]);
                    }
                } else if (local.index >= 0 && !state.equals(LISTENING)) {
                    all.add(new Connection(local.index, local.port, remote.port));
                }
            });
        }
        return new ConnectionTable(open, all);
    }

    /** Returns the connections that have been opened since an earlier sample, whether or not they are still open. */
    Set<Connection> openedSince(ConnectionTable earlier) {
        return all.stream().filter(each -> !earlier.all.contains(each)).collect(Collectors.toSet());
    }

    /** Returns the open connections whose client is one of the given sockets. */
    Set<Connection> openedBy(Set<String> inodes) {
        return open.keySet().stream()
                .filter(each -> inodes.contains(open.get(each)))
                .collect(Collectors.toSet());
    }
}
