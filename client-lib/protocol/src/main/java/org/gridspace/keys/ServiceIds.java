package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.gridspace.common.Sha256;

/**
 * Creates Jini service IDs that are bound to the member that registers them. The upper half of such an ID is random,
 * and the lower half is a hash of the upper half and the member's name. Trackers and other members can therefore verify
 * which member owns an ID without stored state, even after a restart. Stateless.
 */
@Internal
public final class ServiceIds {
    private ServiceIds() {}

    /** Returns a new ID that belongs to the given member. */
    public static UUID newId(Member member) {
        long random = new SecureRandom().nextLong();
        return new UUID(random, hash(member, random));
    }

    /** Returns whether an ID was created for the given member. */
    public static boolean belongsTo(Member member, UUID id) {
        return id.getLeastSignificantBits() == hash(member, id.getMostSignificantBits());
    }

    private static long hash(Member member, long random) {
        byte[] text = ("service " + member.name() + " " + random).getBytes(UTF_8);
        return ByteBuffer.wrap(Sha256.of(text)).getLong();
    }
}
