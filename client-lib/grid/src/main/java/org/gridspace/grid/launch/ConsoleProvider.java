package org.gridspace.grid.launch;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.gridspace.annotation.Internal;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Identity;

/**
 * A service provider that serves the web console for a grid in this process. It is loaded with
 * {@link java.util.ServiceLoader} and implemented by gridspace-web-ui, so only programs that want a console need that
 * artifact and its libraries.
 */
@Internal
@FunctionalInterface
public interface ConsoleProvider {
    /** The preferred port. It differs from that of {@code gridspace console}, which may be started later. */
    int DEFAULT_PORT = 8471;

    /** The port number that stands for no console. */
    int NO_PORT = -1;

    /**
     * A running console.
     *
     * @param link the address, with the key that every browser needs
     * @param stop stops the console
     */
    record Started(URI link, Runnable stop) {}

    /**
     * Starts a console on the loopback interface.
     *
     * @param port the preferred port; a free port is used if it is 0 or unavailable
     * @param identity the identity with which the console connects to the space
     * @param workers supplies the descriptions of the workers that are currently running
     */
    Started start(int port, SpaceAddress space, Identity identity, Supplier<List<MemberInfo>> workers)
            throws IOException;
}
