package org.gridspace.discovery;

import java.io.IOException;
import java.util.List;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.vocabulary.HostPort;

/**
 * The address at which a tracker answers unicast discovery. Immutable.
 *
 * @param host a host name or IP address, without brackets
 * @param port the port, from 0 to 65535; 0 means any free port and is only for starting a tracker
 */
public record TrackerAddress(String host, int port) {
    /** The standard port for Jini discovery. */
    public static final int DEFAULT_PORT = 4160;

    private static final String SCHEME = "jini://";

    /** Validates the host and the port. An IPv6 address may be enclosed in brackets, which are removed. */
    public TrackerAddress {
        host = new HostPort(host, port).host();
    }

    /**
     * Parses {@code host}, {@code host:port} or {@code [v6]:port}, optionally preceded by {@code jini://}. The port
     * defaults to {@value #DEFAULT_PORT}.
     *
     * @throws IllegalArgumentException if the text has none of these forms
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

    /**
     * Returns the tracker at which a member joined the grid, as recorded with its credentials. Returns an
     * empty list if the identity has no credentials or no tracker is recorded.
     */
    public static List<TrackerAddress> ofKeys(Identity identity) throws IOException {
        MemberCredentials keys = identity.credentials();
        return keys == null
                ? List.of()
                : keys.folder().tracker().map(at -> new TrackerAddress(at.host(), at.port())).stream()
                        .toList();
    }

    /** Returns the tracker that is recorded with the default credentials of the process. */
    public static List<TrackerAddress> ofKeys() throws IOException {
        return ofKeys(ProcessCredentials.identity());
    }

    /** Returns {@code host:port}, in the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return HostPort.text(host, port);
    }
}
