package org.gridspace.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;
import org.gridspace.keys.Member;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.wire.Request;

/**
 * Binds sessions to members: the space knows a session by a hash of the name that its client has chosen and of the client's member. So another member
 * that learns the name gets nothing by it, whichever host leads. Stateless.
 */
public final class SessionNames {
    private SessionNames() {}

    /** The same request with the session that it names as the space knows it. */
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

    /** What the space calls a member's session of that name. Its upper half is the member's {@link #party}. */
    public static UUID of(Member member, long high, long low) {
        byte[] name =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
        return new UUID(party(member), hash(name, member));
    }

    /** The number to which the space counts what a member keeps in it. */
    public static long party(Member member) {
        return SessionId.party(hash(new byte[0], member));
    }

    private static long hash(byte[] first, Member member) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(first);
            return ByteBuffer.wrap(digest.digest(member.name().getBytes(UTF_8))).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
