package org.gridspace.wire;

/**
 * The reason why a server closes a connection. The ordinal plus one is sent over the wire, so only append constants.
 */
public enum CloseReason {
    /** The server is shutting down, but its sessions are preserved. The client should reconnect. */
    CLOSING,
    /** The server is shutting down, and its sessions end with it. */
    SESSIONS_END,
    /** Another connection has attached to this connection's session. */
    SUPERSEDED,
    /** The client violated the protocol. */
    PROTOCOL,
    /** There are too many connections, or too many replies that the client has not read. */
    OVERLOAD,
    /** The client was inactive for too long. */
    SILENCE,
    /**
     * This replica is not the leader. Sessions are preserved, and the client should connect to the leader once there is
     * one.
     */
    ELSEWHERE,
    /** An administrator has destroyed the space, and its sessions end with it. */
    DESTROYED;

    private static final CloseReason[] ALL = values();

    /** Returns the code that is sent over the wire. */
    int code() {
        return ordinal() + 1;
    }

    static CloseReason of(int code) throws WireFormatException {
        if (code < 1 || code > ALL.length) {
            throw new WireFormatException("the peer closed the connection with the unknown reason code " + code);
        }
        return ALL[code - 1];
    }
}
