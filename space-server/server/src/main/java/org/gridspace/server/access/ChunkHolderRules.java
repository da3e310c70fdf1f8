package org.gridspace.server.access;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.gridspace.access.Right;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;

/**
 * Decides whether a worker may write a {@link ChunkHolderEntry}, and whether a worker without {@link Right#READ} may
 * read some. A lender can have fewer entries for one list of blobs than a sample contains, so it cannot hide the other
 * holders. Confined to the space's thread.
 */
final class ChunkHolderRules {
    /**
     * The number of entries of a member without {@link Right#WRITE} for one list of blobs. A replaced entry counts until
     * its lease would have ended, so each worker needs two.
     */
    static final int MAX_PER_CONTENT = ChunkHolderEntry.MAX_SAMPLE * 4 / 5;

    /** The total number of entries of a member without {@link Right#WRITE}. */
    static final int MAX_PER_MEMBER = 1_024;

    /** The factor by which the limits of other members are higher, because such a member may have many workers. */
    private static final int WRITER_FACTOR = 256;

    private static final int MAX_BYTES = 256;

    private final LeasedWriteCounter entries;

    /** @param clock supplies space time in milliseconds */
    ChunkHolderRules(LongSupplier clock) {
        this.entries = new LeasedWriteCounter(clock);
    }

    /** Counts an entry, or refuses it. */
    void admit(Caller caller, EntryFields entry, long leaseMillis) throws AccessRefusedException {
        UUID job = entry.job();
        ByteBuffer content = entry.value("content");
        if (job == null
                || content == null
                || entry.packed().length > MAX_BYTES
                || leaseMillis <= 0
                || leaseMillis > ChunkHolderEntry.LEASE_MILLIS
                || !entry.isDecodable()
                || !entry.hasText("member", caller.member().name())) {
            throw caller.denied(
                    "offer chunks to other workers with this entry",
                    "it must name a job, its data and the member itself, contain valid values of at most " + MAX_BYTES
                            + " bytes, and have a lease of at most " + ChunkHolderEntry.LEASE_MILLIS + " ms");
        }
        if (!caller.hasLeasedFromJobOf(entry)) {
            throw withoutLease(caller);
        }
        int factor = caller.has(Right.WRITE) ? WRITER_FACTOR : 1;
        int maxPerContent = factor * MAX_PER_CONTENT;
        int maxPerMember = factor * MAX_PER_MEMBER;
        if (!entries.tryAdd(caller.member(), List.of(job, content), leaseMillis, maxPerContent, maxPerMember)) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    caller.member() + " has written too many offers of chunks; the limits are " + maxPerContent
                            + " for the same data and " + maxPerMember + " in total");
        }
    }

    /**
     * Returns whether a request reads, in one page, a few holders of data whose name the worker knows.
     *
     * @throws AccessRefusedException if it does, but the worker holds no task of the job
     */
    static boolean isSample(Caller caller, Request.OpenContents open) throws AccessRefusedException {
        if (!caller.has(Right.RUN_JOBS)
                || open.templates().size() != 1
                || open.maxEntries() > Math.min(open.count(), ChunkHolderEntry.MAX_SAMPLE)) {
            return false;
        }
        EntryFields template = caller.fieldsOf(open.templates().get(0));
        UUID job = template.job();
        if (template.kind() != EntryKind.CHUNK_HOLDER || job == null || !template.has("content")) {
            return false;
        } else if (!caller.holdsTaskOf(job)) {
            throw withoutLease(caller);
        }
        return true;
    }

    /** Not logged as a denial, because an honest worker's request can arrive after its lease has ended. */
    private static AccessRefusedException withoutLease(Caller caller) {
        return new AccessRefusedException(
                Refusal.DENIED,
                caller.member()
                        + " may share chunks with other workers only for a job from which it has leased a task");
    }
}
