package org.gridspace.server.transaction;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import net.jini.id.Uuid;
import net.jini.id.UuidFactory;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * The network address of the remote objects (participants) through which external transaction managers call a space.
 * The participants share one port, and each has an object ID derived from its manager's name and a secret. Only the
 * port and the secret therefore need to be persisted, and the name of a manager is not enough to guess the ID of its
 * participant.
 *
 * @param port the port, or 0 if none has been chosen yet
 * @param secret 32 hexadecimal digits
 */
record ParticipantAddress(int port, String secret) {
    private static final String TEXT_PATTERN = "\\d{1,5} [0-9a-f]{32}";
    private static final int SECRET_BYTES = 16;

    /** Parses a saved address, or creates a new one if the text is null or invalid. */
    static ParticipantAddress of(@Nullable String kept) {
        if (kept != null && kept.matches(TEXT_PATTERN)) {
            int end = kept.indexOf(' ');
            int port = Integer.parseInt(kept.substring(0, end));
            if (port <= 0xffff) {
                return new ParticipantAddress(port, kept.substring(end + 1));
            }
        }
        var secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return new ParticipantAddress(0, HexFormat.of().formatHex(secret));
    }

    ParticipantAddress at(int newPort) {
        return new ParticipantAddress(newPort, secret);
    }

    /** Returns the object ID of the participant for the given manager. */
    Uuid identityFor(String manager) {
        ChunkHash digest = ChunkHash.of((secret + manager).getBytes(StandardCharsets.UTF_8));
        return UuidFactory.create(digest.a(), digest.b());
    }

    /** Returns the text form to be saved. */
    String text() {
        return port + " " + secret;
    }
}
