package org.gridspace.grid;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code jini://HOST[:PORT][/SPACE]}, or the same with {@code peer://}.
 *
 * @param host name or address of a tracker, or of any member
 * @param port its port
 * @param space the space's name; null for the only one
 * @param isPeer whether it's a member's, and no tracker's
 */
record GridAddress(String host, int port, @Nullable String space, boolean isPeer) {
    private static final Pattern FORM = Pattern.compile("(?:jini|peer)://([^/?#]+)(/[^/?#]*)?");

    static GridAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw malformed(text, "");
        }
        boolean isPeer = text.startsWith("peer");
        HostPort place;
        try {
            place = isPeer ? Gossip.peer(parts.group(1)) : HostPort.parse(parts.group(1), TrackerAddress.DEFAULT_PORT);
        } catch (IllegalArgumentException e) {
            throw malformed(text, ": " + e.getMessage());
        }
        if (place.port() == 0) {
            throw malformed(text, ": 0 is no port");
        }
        return new GridAddress(place.host(), place.port(), space(parts.group(2), text), isPeer);
    }

    /** As in any URI, what isn't allowed in a path is escaped. */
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
        return new IllegalArgumentException("not the address of a grid (jini://HOST:PORT/SPACE): " + text + why);
    }

    @Override
    public String toString() {
        return (isPeer ? "peer://" : "jini://") + HostPort.text(host, port) + (space == null ? "" : "/" + space);
    }
}
