package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * The first message that a client sends after the TLS handshake. It states the purpose of the connection. Immutable.
 *
 * @param revoked the version of the client's revocation list
 * @param text for {@code ENTER}, the result of {@link #localRoute} if the client offers to continue without encryption,
 *     otherwise empty; for {@code JOIN}, the request defined by {@link JoinProtocol}; for {@code RENEW}, a host
 *     name to add to the certificate, or empty
 */
public record AuthRequest(Purpose purpose, long revoked, String text) {
    /** Maximum size of the message in bytes, excluding its length prefix. */
    public static final int MAX_BYTES = 1024;

    /** The reason why a client connects. The ordinal is sent over the wire, so only append constants. */
    public enum Purpose {
        /** To use the service behind the port. */
        ENTER,
        /** To become a member. */
        JOIN,
        /** To obtain a new certificate. */
        RENEW
    }

    /**
     * Describes both endpoints of a connection within one machine; returns an empty string for any other connection. If
     * client and server compute the same value, there is no intermediary, and only the machine's administrator can
     * eavesdrop.
     */
    public static String localRoute(InetSocketAddress client, InetSocketAddress server) {
        return client.getAddress().equals(server.getAddress())
                ? HexFormat.of().formatHex(client.getAddress().getAddress()) + " " + client.getPort() + " "
                        + server.getPort()
                : "";
    }

    /** Encodes this message with a four-byte length prefix. */
    public byte[] frame() {
        byte[] textBytes = text.getBytes(UTF_8);
        int length = 1 + Long.BYTES + textBytes.length;
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put((byte) purpose.ordinal())
                .putLong(revoked)
                .put(textBytes)
                .array();
    }

    /** Decodes a message from the bytes that follow the length prefix. */
    public static AuthRequest read(ByteBuffer bytes) throws IOException {
        int purpose = bytes.remaining() > Long.BYTES ? bytes.get() : -1;
        if (purpose < 0 || purpose >= Purpose.values().length) {
            throw new IOException(
                    "the client's authentication request is malformed: it does not say what the connection is for");
        }
        return new AuthRequest(
                Purpose.values()[purpose], bytes.getLong(), UTF_8.decode(bytes).toString());
    }
}
