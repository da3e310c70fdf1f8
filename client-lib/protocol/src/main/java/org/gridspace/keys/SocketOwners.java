package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringTokenizer;
import org.gridspace.disk.UserFolder;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Unix user who owns a TCP socket of this machine, in the tables that Linux keeps in {@code /proc/net}. The
 * peer sends nothing for this, so it works for every protocol and for clients of every release. Stateless.
 */
public final class SocketOwners {
    /** The user ID of root. */
    public static final String ROOT = "0";

    /** Java's sockets are in the first table, also for IPv4 addresses. */
    private static final List<String> TABLES = List.of("/proc/net/tcp6", "/proc/net/tcp");

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final int COLUMNS_BEFORE_USER = 7;

    private SocketOwners() {}

    /**
     * Returns whether the operating system lists its sockets. The caller must have an open socket. A table that exists
     * but cannot be opened counts as a list, so that a lack of file descriptors admits nobody.
     */
    public static boolean areKnown() {
        for (String table : TABLES) {
            try (BufferedReader rows = open(table)) {
                rows.readLine(); // the heading
                if (rows.readLine() != null) {
                    return true;
                }
            } catch (IOException e) {
                if (new File(table).canRead()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether a user ID is that of this process. */
    public static boolean isThisUser(String user) {
        return user.equals(UserFolder.user());
    }

    /**
     * Returns the user ID at the other end of a connection that this process has accepted. The result is empty if the
     * peer is on another machine or has closed its socket.
     */
    public static Optional<String> ofClient(@Nullable SocketAddress local, @Nullable SocketAddress remote) {
        if (!(local instanceof InetSocketAddress server) || !(remote instanceof InetSocketAddress client)) {
            return Optional.empty();
        }
        Optional<String> user = find(client, server);
        return user.isPresent() ? user : find(client, server); // a table that changes while it is read can omit a row
    }

    /** Returns the user ID of the process that listens at an address, or empty if no process of this machine does. */
    public static Optional<String> ofListener(InetSocketAddress address) {
        if (address.isUnresolved()) {
            return Optional.empty();
        }
        var any = new InetSocketAddress(0);
        return find(address, any).or(() -> find(new InetSocketAddress(address.getPort()), any));
    }

    private static Optional<String> find(InetSocketAddress local, InetSocketAddress remote) {
        for (String table : TABLES) {
            int length = table.endsWith("6") ? IPV6_BYTES : IPV4_BYTES;
            String ends = String.join(" ", ":", column(local, length), column(remote, length), "");
            try (BufferedReader rows = open(table)) {
                for (String row = rows.readLine(); row != null; row = rows.readLine()) {
                    String user = row.contains(ends) ? owner(row) : null;
                    if (user != null) {
                        return Optional.of(user);
                    }
                }
            } catch (IOException e) {
                continue; // not Linux, or no IPv6
            }
        }
        return Optional.empty();
    }

    /** Returns the user in a row, or null for a closed socket, which has no inode and may be listed as root's. */
    static @Nullable String owner(String row) {
        var columns = new StringTokenizer(row);
        for (int i = 0; i < COLUMNS_BEFORE_USER; i++) {
            columns.nextToken();
        }
        String user = columns.nextToken();
        columns.nextToken(); // the number of unanswered probes
        return columns.nextToken().equals("0") ? null : user;
    }

    /** Formats an address as the tables do: in words of 32 bits, each in the byte order of the machine. */
    private static String column(InetSocketAddress address, int length) {
        byte[] own = address.getAddress().getAddress();
        var bytes = new byte[length];
        if (!address.getAddress().isAnyLocalAddress()) {
            if (own.length > length) {
                return "none";
            }
            System.arraycopy(own, 0, bytes, length - own.length, own.length);
            if (own.length < length) { // ::ffff:a.b.c.d
                ByteBuffer.wrap(bytes).putShort(length - own.length - Short.BYTES, (short) -1);
            }
        }
        var text = new StringBuilder();
        for (ByteBuffer words = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()); words.hasRemaining(); ) {
            text.append(HEX.toHexDigits(words.getInt()));
        }
        return text.append(':')
                .append(HEX.toHexDigits((short) address.getPort()))
                .toString();
    }

    private static BufferedReader open(String table) throws IOException {
        return new BufferedReader(new InputStreamReader(new FileInputStream(table), ISO_8859_1));
    }
}
