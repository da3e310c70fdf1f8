package org.gridspace.discovery;

import java.io.IOException;
import java.util.List;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.vocabulary.HostPort;

/**
 * Where a tracker answers unicast discovery. Immutable.
 *
 * @param host a name or an address, without brackets
 * @param port 0 to 65535; 0, any free port, is for a tracker that is to be started
 */
public record TrackerAddress(String host, int port) {
    /** Jini's port. */
    public static final int DEFAULT_PORT = 4160;

    private static final String SCHEME = "jini://";

    /** Checks the parts; an IPv6 address may have its brackets. */
    public TrackerAddress {
        host = new HostPort(host, port).host();
    }

    /**
     * Reads {@code host}, {@code host:port} or {@code [v6]:port}, with or without {@code jini://} before it.
     *
     * @throws IllegalArgumentException if it isn't one of them
     */
    public static TrackerAddress parse(String hostColonPort) {
        String text = hostColonPort.strip();
        if (text.startsWith(SCHEME)) {
            text = text.substring(SCHEME.length());
            text = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        }
        HostPort place = HostPort.parse(text, DEFAULT_PORT);
        return new TrackerAddress(place.host(), place.port());
    }

    /** The one at which this process's member has joined; none without keys. */
    public static List<TrackerAddress> ofKeys() throws IOException {
        Membership keys = Keys.ofProcess();
        return keys == null
                ? List.of()
                : keys.folder().tracker().map(at -> new TrackerAddress(at.host(), at.port())).stream()
                        .toList();
    }

    /** {@code host:port}, which {@link #parse} reads. */
    @Override
    public String toString() {
        return HostPort.text(host, port);
    }
}
