package org.gridspace.server.net;

import java.time.Duration;

/**
 * What a server bears.
 *
 * @param connections most connections at once; further ones are closed
 * @param handshake how long a connection may take from its beginning to an open session
 * @param unsentBytes most reply bytes that wait for a slow reader before its connection is closed
 */
public record Limits(int connections, Duration handshake, int unsentBytes) {
    /** Most connections that haven't said who they are, and most that have no session. */
    static final int MOST_WAITING = 1024;

    /** Most connections of one member, where there are keys: a quarter of all. */
    public int connectionsOfAMember() {
        return Math.max(1, connections / 4);
    }

    /** Most bytes that all connections of a space hold of unfinished requests and unread replies: an eighth of the heap, and 48 MiB at least. */
    long heldBytes() {
        return Math.max(48L << 20, Runtime.getRuntime().maxMemory() / 8);
    }

    /** 4096 connections, 10 s, 64 MiB. */
    public static Limits standard() {
        return new Limits(4096, Duration.ofSeconds(10), 64 << 20);
    }
}
