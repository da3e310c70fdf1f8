package org.gridspace.benchmarks.client;

import java.net.URI;
import net.jini.core.discovery.LookupLocator;
import org.gridspace.keys.GridSockets;

/** Finds a tracker with keys. A class of its own, as clients with other releases' jars, or River's, can't load it. */
final class KeyedLocator {
    private KeyedLocator() {}

    static LookupLocator at(URI address) {
        return new LookupLocator(address.getHost(), address.getPort(), new GridSockets());
    }
}
