package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * What a client says first after the handshake. Immutable.
 *
 * @param revoked the number of the newest list of revoked members that it has
 * @param text to enter, {@link #way} if it would go on without encryption, else nothing; to join, what {@link Joining} says
 */
public record Knock(Purpose purpose, long revoked, String text) {
    /** Most bytes after its length. */
    public static final int MOST_BYTES = 1024;

    /** Why it has come. The ordinal travels: append only. */
    public enum Purpose {
        /** For whatever the port is for. */
        ENTER,
        /** To become a member. */
        JOIN,
        /** For a new certificate. */
        RENEW,
        /** To ask again and again whether the other side is there: a {@link StandingLine}. */
        STAY
    }

    /**
     * Both ends of a connection that doesn't leave the machine; nothing for any other. If client and server see the same, nobody is between them, and
     * nobody but the machine's administrator can listen.
     */
    public static String way(InetSocketAddress client, InetSocketAddress server) {
        return client.getAddress().equals(server.getAddress())
                ? HexFormat.of().formatHex(client.getAddress().getAddress()) + " " + client.getPort() + " "
                        + server.getPort()
                : "";
    }

    /** Its length in four bytes, and its parts. */
    public byte[] frame() {
        byte[] said = text.getBytes(UTF_8);
        int length = 1 + Long.BYTES + said.length;
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put((byte) purpose.ordinal())
                .putLong(revoked)
                .put(said)
                .array();
    }

    /** Reads what follows the length. */
    public static Knock read(ByteBuffer bytes) throws IOException {
        int purpose = bytes.remaining() > Long.BYTES ? bytes.get() : -1;
        if (purpose < 0 || purpose >= Purpose.values().length) {
            throw new IOException("the client doesn't say why it has come");
        }
        return new Knock(
                Purpose.values()[purpose], bytes.getLong(), UTF_8.decode(bytes).toString());
    }
}
