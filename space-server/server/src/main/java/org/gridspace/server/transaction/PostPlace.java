package org.gridspace.server.transaction;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import net.jini.id.Uuid;
import net.jini.id.UuidFactory;
import org.gridspace.vocabulary.PieceName;
import org.jspecify.annotations.Nullable;

/**
 * Where a space's participants are: on one port, each under an identity that follows from its manager's name and a secret. So a port and a secret
 * are all that has to be kept of them, and nobody who knows the manager can guess what it calls.
 *
 * @param port 0: none yet
 * @param secret 32 hexadecimal digits
 */
record PostPlace(int port, String secret) {
    private static final String FORM = "\\d{1,5} [0-9a-f]{32}";
    private static final int SECRET_BYTES = 16;

    /** The one that was kept as this text; a new one if it is none. */
    static PostPlace of(@Nullable String kept) {
        if (kept != null && kept.matches(FORM)) {
            int end = kept.indexOf(' ');
            int port = Integer.parseInt(kept.substring(0, end));
            if (port <= 0xffff) {
                return new PostPlace(port, kept.substring(end + 1));
            }
        }
        var secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return new PostPlace(0, HexFormat.of().formatHex(secret));
    }

    PostPlace at(int newPort) {
        return new PostPlace(newPort, secret);
    }

    /** By what the participant of this manager is known there. */
    Uuid identityFor(String manager) {
        PieceName digest = PieceName.of((secret + manager).getBytes(StandardCharsets.UTF_8));
        return UuidFactory.create(digest.a(), digest.b());
    }

    /** What is to be kept. */
    String text() {
        return port + " " + secret;
    }
}
