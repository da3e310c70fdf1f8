package org.gridspace.verify.simulation;

import java.net.InetSocketAddress;

/** What is at the other end of a connection. */
interface Network {
    /** Connects a link with whoever listens at this address; false if nobody does. */
    boolean connect(Link link, InetSocketAddress address);
}
