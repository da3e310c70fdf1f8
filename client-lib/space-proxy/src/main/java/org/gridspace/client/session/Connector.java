package org.gridspace.client.session;

import java.io.IOException;

/** Opens connections to a space. Thread-safe. */
@FunctionalInterface
interface Connector {
    /**
     * Connects to an address and verifies that the expected space answers there.
     *
     * @throws WrongSpaceException if a different space answers
     * @throws IOException if nothing answers, the timeout elapses, or the peer uses an unknown protocol
     */
    Connection open(Endpoint address, long timeoutMillis) throws IOException;
}
