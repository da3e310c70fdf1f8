package org.gridspace.tracker.authority;

import java.time.Instant;
import java.util.List;
import org.gridspace.keys.Member;

/**
 * What the authority knows of a member. Immutable.
 *
 * @param token a digest of its token's secret
 * @param key a digest of its key; empty as long as it hasn't joined
 * @param until the end of its token, or of its newest certificate once it has joined
 */
public record Listing(Member member, String token, String key, Instant until) {
    private static final int LINES = 4;

    /** Whether its token was used. */
    public boolean hasJoined() {
        return !key.isEmpty();
    }

    static Listing parse(String text) {
        List<String> lines = text.lines().toList();
        if (lines.size() != LINES) {
            throw new IllegalArgumentException("it is damaged");
        }
        return new Listing(
                Member.parse(lines.get(0)),
                lines.get(1),
                lines.get(2),
                Instant.ofEpochSecond(Long.parseLong(lines.get(3))));
    }

    String text() {
        return String.join("\n", member.uri(), token, key, "" + until.getEpochSecond()) + "\n";
    }
}
