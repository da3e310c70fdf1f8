package org.gridspace.job;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Creates job IDs that are bound to the job's owner, so that a space can verify the owner from the ID alone. Such an ID
 * is a UUID of version 8, whose lower half is a hash of the upper half and the owner's name. Stateless.
 */
@Internal
public final class JobIds {
    private static final int VERSION = 8;
    private static final int VERSION_SHIFT = 12;
    private static final long VERSION_BITS = 0xfL << VERSION_SHIFT;

    private JobIds() {}

    /** Returns a new ID for a job of the owner of the given credentials, which are null in an unsecured grid. */
    public static UUID create(@Nullable MemberCredentials credentials) {
        return bind(UUID.randomUUID(), credentials);
    }

    /** Like {@link #create}, with the random bits of {@code id}. */
    public static UUID bind(UUID id, @Nullable MemberCredentials credentials) {
        return bind(id, credentials == null ? "" : credentials.member().owner());
    }

    /** Returns the ID for the given owner that has the same random bits as {@code id}. */
    public static UUID bind(UUID id, String owner) {
        long high = id.getMostSignificantBits() & ~VERSION_BITS | (long) VERSION << VERSION_SHIFT;
        byte[] name = owner.getBytes(StandardCharsets.UTF_8);
        byte[] hashed = ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(high)
                .put(name)
                .array();
        long hash = Long.parseUnsignedLong(ChunkHash.of(hashed).toString(), 0, 2 * Long.BYTES, 16);
        return new UUID(high, hash >>> 2 | Long.MIN_VALUE); // the two highest bits are the UUID variant
    }

    /** Returns whether an ID is bound to the owner with the given name, as stated in certificates. */
    public static boolean belongsTo(UUID id, String owner) {
        return id.equals(bind(id, owner));
    }
}
