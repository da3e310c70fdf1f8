package org.gridspace.server.net;

import java.time.Duration;
import org.gridspace.access.ResourceLimit;
import org.gridspace.keys.Member;

/**
 * The connection limits of a space server.
 *
 * @param connections maximum number of concurrent connections; further ones are closed
 * @param handshake maximum time from accepting a connection until its session is open
 * @param eventBytes maximum size of the events that are queued for a slow reader before its connection is closed
 */
public record ConnectionLimits(int connections, Duration handshake, int eventBytes) {
    /** Maximum number of unauthenticated connections, and also of connections without a session. */
    static final int MAX_PENDING = 1024;

    private static final int MAX_PER_MEMBER = 1024;

    /** Returns the maximum number of connections of a user or a lender: a quarter of the total, at most 1,024. */
    public int connectionsPerMember() {
        return Math.max(1, Math.min(MAX_PER_MEMBER, connections / 4));
    }

    /** Returns a member's maximum number of connections. A fleet of workers may use three quarters of the total. */
    public int connectionsOf(Member member) {
        return ResourceLimit.mayBeFleet(member) ? Math.max(1, connections / 4 * 3) : connectionsPerMember();
    }

    /**
     * Returns the maximum number of bytes that all connections of a space may buffer for partly received requests and
     * unread replies: an eighth of the heap, but at least 48 MiB.
     */
    long heldBytes() {
        return Math.max(48L << 20, Runtime.getRuntime().maxMemory() / 8);
    }

    /** Returns the default limits: 16,384 connections, 10 s for the handshake and 64 MiB of unsent events. */
    public static ConnectionLimits standard() {
        return new ConnectionLimits(16_384, Duration.ofSeconds(10), 64 << 20);
    }
}
