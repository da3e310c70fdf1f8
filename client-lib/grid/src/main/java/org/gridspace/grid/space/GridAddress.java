package org.gridspace.grid.space;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A parsed grid URI of the form {@code jini://HOST[:PORT][/SPACE]} or {@code peer://HOST[:PORT][/SPACE]}.
 *
 * @param host the host name or IP address of a tracker or member
 * @param port the port of the tracker or member
 * @param space the name of the space, or null to use the only space
 * @param isPeer whether the address refers to a member rather than a tracker
 */
public record GridAddress(String host, int port, @Nullable String space, boolean isPeer) {
    private static final Pattern FORM = Pattern.compile("(?:jini|peer)://([^/?#]+)(/[^/?#]*)?");

    public static GridAddress parse(String text) {
        Matcher parts = FORM.matcher(Objects.requireNonNull(text, "the address must not be null"));
        if (!parts.matches()) {
            throw malformed(text, "");
        }
        boolean isPeer = text.startsWith("peer");
        HostPort hostPort;
        try {
            hostPort =
                    isPeer ? Gossip.peer(parts.group(1)) : HostPort.parse(parts.group(1), TrackerAddress.DEFAULT_PORT);
        } catch (IllegalArgumentException e) {
            throw malformed(text, ": " + e.getMessage());
        }
        if (hostPort.port() == 0) {
            throw malformed(text, ": port 0 is not allowed; use 1 to 65535");
        }
        return new GridAddress(hostPort.host(), hostPort.port(), space(parts.group(2), text), isPeer);
    }

    /** Returns the space name from a URI path, decoding percent-escapes; null if the path is empty. */
    private static @Nullable String space(@Nullable String path, String text) {
        try {
            return path == null || path.length() == 1
                    ? null
                    : new URI(path).getPath().substring(1);
        } catch (URISyntaxException e) {
            throw malformed(text, ": " + e.getReason());
        }
    }

    private static IllegalArgumentException malformed(String text, String why) {
        return new IllegalArgumentException("invalid grid address (expected jini://HOST:PORT/SPACE): " + text + why);
    }

    @Override
    public String toString() {
        return (isPeer ? "peer://" : "jini://") + HostPort.text(host, port) + (space == null ? "" : "/" + space);
    }
}
