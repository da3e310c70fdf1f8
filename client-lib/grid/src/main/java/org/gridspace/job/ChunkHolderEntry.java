package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Tells a job's workers where another worker uploads the chunks of some of the job's data. All fields except for
 * {@link #member} are the writer's claims. In a template, null fields match any value.
 */
@Internal
public final class ChunkHolderEntry implements Entry {
    /** The lease in milliseconds. A worker replaces its entry before the lease ends. */
    public static final long LEASE_MILLIS = 90_000;

    /** The maximum number of entries that a worker reads with one request. */
    public static final int MAX_SAMPLE = 20;

    /** The number of values of {@link #position}, which start at 0. */
    public static final int POSITIONS = 1 << 30;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. Tasks cannot access this entry, because their scope requires a field named {@code job}. */
    public @Nullable UUID ofJob;

    /** The SHA-256 hash of the list of blobs, in hexadecimal. */
    public @Nullable String content;

    /** A random number, by which a reader selects a sample of the holders. */
    public @Nullable Integer position;

    /** The name of the worker's member, which a secured space verifies. Null in a grid without credentials. */
    public @Nullable String member;

    /** The worker's IP address, in 4 or 16 bytes. */
    public byte @Nullable [] address;

    /** The worker's TCP port. */
    public @Nullable Integer port;

    /** The random value that another worker must present to download this data. */
    public @Nullable UUID ticket;

    /** Creates a template that matches every holder. */
    public ChunkHolderEntry() {}

    /** Returns a template that matches the holders of a list of blobs. */
    public static ChunkHolderEntry template(UUID job, String content) {
        var template = new ChunkHolderEntry();
        template.ofJob = job;
        template.content = content;
        return template;
    }
}
