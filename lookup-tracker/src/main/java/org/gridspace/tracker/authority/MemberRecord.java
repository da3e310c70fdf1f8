package org.gridspace.tracker.authority;

import java.time.Instant;
import java.util.List;
import org.gridspace.keys.Member;

/**
 * The certificate authority's record of one member. Immutable.
 *
 * @param token the digest of the secret of the member's join token
 * @param key the digest of the member's public key; empty until the member has joined
 * @param until the expiry time of the token or, once the member has joined, of its newest certificate
 */
public record MemberRecord(Member member, String token, String key, Instant until) {
    private static final int LINES = 4;

    /** Returns whether the member has joined the grid. */
    public boolean hasJoined() {
        return !key.isEmpty();
    }

    static MemberRecord parse(String text) {
        List<String> lines = text.lines().toList();
        if (lines.size() != LINES) {
            throw new IllegalArgumentException("the certificate authority's stored record of a member is corrupt");
        }
        return new MemberRecord(
                Member.parse(lines.get(0)),
                lines.get(1),
                lines.get(2),
                Instant.ofEpochSecond(Long.parseLong(lines.get(3))));
    }

    String text() {
        return String.join("\n", member.uri(), token, key, "" + until.getEpochSecond()) + "\n";
    }
}
