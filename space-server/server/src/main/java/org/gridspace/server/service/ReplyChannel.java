package org.gridspace.server.service;

import org.gridspace.keys.Member;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Sends replies to one client. Methods are called on the service's thread and, except for {@link #resume}, never call
 * back into the service.
 */
public interface ReplyChannel {
    /** Sends a reply. Does nothing once the connection is closed. */
    void send(Reply reply);

    /** Returns whether the connection can take more replies. If not, it calls {@link SessionConnection#onWritable} when it can. */
    default boolean isWritable() {
        return true;
    }

    /** Called when {@link SessionConnection#waitingEventBytes} has grown. */
    default void eventsQueued() {}

    /** Called when the connection has been attached to a session. */
    default void attached() {}

    /**
     * Called when a connection that was throttled by {@link SessionConnection#mustWait} may pass in requests again. Unlike the
     * other methods, this one calls back into the service.
     */
    default void resume() {}

    /** Returns the newest protocol version that the client supports. */
    default int newestVersion() {
        return WireLimits.VERSION;
    }

    /** Returns the client's address, or an empty string if it has none. */
    default String peer() {
        return "";
    }

    /** Returns the authenticated member, or null in a grid without credentials, where every client has all rights. */
    default @Nullable Member member() {
        return null;
    }

    /** Sends a farewell message and closes the connection. */
    void end(CloseReason reason, String detail);
}
