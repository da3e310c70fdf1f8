package org.gridspace.server.service;

import org.gridspace.keys.Member;
import org.gridspace.wire.FarewellCode;
import org.gridspace.wire.Reply;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/** The way back to one client. Called on the service's thread; never calls back. */
public interface ReplyPort {
    /** Sends a reply. Nothing happens once the connection has ended. */
    void send(Reply reply);

    /** The connection acts for a session from here on. */
    default void attached() {}

    /** The connection may hand in requests again, after {@link Attachment#mustWait}. Unlike the other methods, this one calls back. */
    default void resume() {}

    /** The newest version of the protocol that the client speaks. */
    default int newestVersion() {
        return WireLimits.VERSION;
    }

    /** The client's address, as text; empty if it has none. */
    default String peer() {
        return "";
    }

    /** Who the client has proved to be; null where there are no keys, and everybody may do everything. */
    default @Nullable Member member() {
        return null;
    }

    /** Says good-bye and closes the connection. */
    void end(FarewellCode reason, String detail);
}
