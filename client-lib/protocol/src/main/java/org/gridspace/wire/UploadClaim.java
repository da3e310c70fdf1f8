package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * A master's request to take over the references that a worker added to chunks when it uploaded a result. The master
 * may then drop these references, and no others: a worker could name anybody's data as its result.
 *
 * <p>A claim is sent as a {@link ChunkRequest.Find} whose first name is a mark that holds the worker's ID. The reply
 * lists the names that were not taken over. Immutable.
 *
 * @param worker the ID of the worker that has returned the result
 */
public record UploadClaim(UUID worker, List<ChunkHash> names) {
    /** The first half of a mark, which no hash begins with in practice: "GridspaceClaim" and two zeros. */
    private static final long MARK_HIGH = 0x4772696473706163L;

    private static final long MARK_LOW = 0x65436c61696d0000L;

    /** Replaces {@link #MARK_LOW} in the mark that names a job: "GridspaceJob" and four zeros. */
    private static final long JOB_MARK_LOW = 0x654a6f6200000000L;

    /** Copies the list. */
    public UploadClaim {
        names = List.copyOf(names);
    }

    /** Returns the claim that a request carries, or null if it carries none. */
    public static @Nullable UploadClaim in(ChunkRequest request) {
        List<ChunkHash> all = request instanceof ChunkRequest.Find find ? find.names() : List.of();
        return all.isEmpty() || all.get(0).a() != MARK_HIGH || all.get(0).b() != MARK_LOW
                ? null
                : new UploadClaim(new UUID(all.get(0).c(), all.get(0).d()), all.subList(1, all.size()));
    }

    /**
     * Returns the mark with which a worker lets the owner of a job claim what it uploads. The mark is the last name of
     * a lookup, and every host reports it as missing.
     */
    public static ChunkHash jobMark(UUID job) {
        return new ChunkHash(MARK_HIGH, JOB_MARK_LOW, job.getMostSignificantBits(), job.getLeastSignificantBits());
    }

    /** Returns whether a name is the mark of a claim or a job, and not the hash of a chunk. */
    public static boolean isMark(ChunkHash name) {
        return name.a() == MARK_HIGH;
    }

    /** Returns the job that a lookup names with a {@link #jobMark}, or null if it names none. */
    public static @Nullable UUID jobIn(ChunkRequest.Find find) {
        ChunkHash last =
                find.names().isEmpty() ? null : find.names().get(find.names().size() - 1);
        return last == null || last.a() != MARK_HIGH || last.b() != JOB_MARK_LOW ? null : new UUID(last.c(), last.d());
    }

    /** Returns the request that carries this claim. */
    public ChunkRequest.Find toRequest(long sequence) {
        var mark =
                new ChunkHash(MARK_HIGH, MARK_LOW, worker.getMostSignificantBits(), worker.getLeastSignificantBits());
        List<ChunkHash> all = new ArrayList<>(List.of(mark));
        all.addAll(names);
        return new ChunkRequest.Find(sequence, all);
    }

    /** Returns the names whose references were taken over, according to a reply. */
    public List<ChunkHash> takenOverIn(Reply reply) {
        return reply instanceof Reply.ChunksMissing rest
                ? names.stream().filter(name -> !rest.names().contains(name)).toList()
                : List.of();
    }
}
