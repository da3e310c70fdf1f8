package org.gridspace.client.session;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * A space in the same process, to which clients pass request objects directly instead of using the network. Proxies
 * find the space once it is registered with {@link SpaceRoutes#registerInProcess}. Thread-safe.
 */
public interface InProcessSpace {
    /**
     * Connects a client. The guarantees are the same as over the network: the same requests in the same order get the
     * same replies.
     *
     * @param client receives the replies one at a time on the space's thread; it must not block or call the space. No
     *     reply follows a {@link Reply.Farewell}
     * @throws java.rmi.ConnectException if the space is closed
     */
    ClientChannel connect(Consumer<Reply> client) throws IOException;

    /** The channel through which one client sends requests to the space. Thread-safe. */
    interface ClientChannel {
        /**
         * Submits requests to be handled in order, and returns immediately. Has no effect once the channel is closed.
         */
        void send(List<Request> requests);

        /** Disconnects the client. */
        void close();
    }
}
