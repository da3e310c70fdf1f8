package org.gridspace.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.UUID;
import org.gridspace.common.Sha256;
import org.gridspace.keys.Member;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.wire.Request;

/**
 * Derives session IDs that are bound to a member. The space identifies a session by a hash of two values: the ID that
 * the client chose, and the client's member name. Another member that learns the client's ID therefore cannot use the
 * session, regardless of which host is the leader. Stateless.
 */
public final class MemberSessionIds {
    private MemberSessionIds() {}

    /** Returns the request with the client's session ID replaced by the ID that is bound to the member. */
    public static Request bound(Member member, Request request) {
        if (request instanceof Request.OpenSession open) {
            UUID id = of(member, open.idHigh(), open.idLow());
            return new Request.OpenSession(
                    open.sequence(), id.getMostSignificantBits(), id.getLeastSignificantBits(), open.leaseMillis());
        } else if (request instanceof Request.AttachSession attach) {
            UUID id = of(member, attach.idHigh(), attach.idLow());
            return new Request.AttachSession(
                    attach.sequence(),
                    id.getMostSignificantBits(),
                    id.getLeastSignificantBits(),
                    attach.eventsArrived());
        } else if (request instanceof Request.InheritRegistrations heir) {
            UUID id = of(member, heir.idHigh(), heir.idLow());
            return new Request.InheritRegistrations(
                    heir.sequence(), id.getMostSignificantBits(), id.getLeastSignificantBits(), heir.eventsArrived());
        } else if (request instanceof Request.OpenScope scope) {
            UUID id = of(member, scope.idHigh(), scope.idLow());
            return new Request.OpenScope(
                    scope.sequence(),
                    id.getMostSignificantBits(),
                    id.getLeastSignificantBits(),
                    scope.leaseMillis(),
                    scope.transaction(),
                    scope.field(),
                    scope.longestLeaseMillis());
        }
        return request;
    }

    /** Returns the ID that the space uses for a member's session. Its upper half is the member's {@link #party}. */
    public static UUID of(Member member, long high, long low) {
        byte[] name =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
        return new UUID(party(member), hash(name, member));
    }

    /** Returns the ID under which the space accounts for a member's resource usage. */
    public static long party(Member member) {
        return SessionId.party(hash(new byte[0], member));
    }

    private static long hash(byte[] first, Member member) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(first);
        return ByteBuffer.wrap(digest.digest(member.name().getBytes(UTF_8))).getLong();
    }
}
