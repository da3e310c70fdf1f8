package org.gridspace.client.chunk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.UploadClaim;

/**
 * Stores, reads, renews and drops blobs: values that are too large for an entry and are kept on the disks of a space's
 * hosts. A blob is kept for one hour after it was last stored or requested. Thread-safe.
 *
 * <p>Methods block, and fail with an {@code IOException} that gives the reason.
 */
public final class BlobClient implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(BlobClient.class.getName());
    /**
     * Maximum number of chunks per request. A host may have to copy all of them to other hosts before it replies, and
     * must do so within the client's timeout.
     */
    private static final int CHUNKS_PER_REQUEST = 16;

    private final ChunkConnectionPool pool;
    private final RetryClock time;
    private final LongPredicate retryPolicy;
    private final List<ChunkHash> marks;

    /** Connects to one of the space's hosts. */
    @FunctionalInterface
    public interface Connector {
        /** Opens a new connection. */
        ChunkConnection open() throws IOException;
    }

    /** Creates a client that gets its connections from {@code opening}. */
    public BlobClient(Connector opening) {
        this(opening, RetryClock.REAL);
    }

    BlobClient(Connector opening, RetryClock time) {
        this(new ChunkConnectionPool(opening, time), time, ReconnectingChannel.RETRY_FOR_30_SECONDS, List.of());
    }

    private BlobClient(ChunkConnectionPool pool, RetryClock time, LongPredicate retryPolicy, List<ChunkHash> marks) {
        this.pool = pool;
        this.time = time;
        this.retryPolicy = retryPolicy;
        this.marks = marks;
    }

    /**
     * Returns a view with the same connections that retries by the given policy, instead of for 30 seconds.
     *
     * @param shouldRetry as for {@link #read(BlobReference, LongPredicate)}
     */
    public BlobClient retrying(LongPredicate shouldRetry) {
        return new BlobClient(pool, time, shouldRetry, marks);
    }

    /** Returns a view with the same connections that stores results of a job, which the job's owner may then drop. */
    public BlobClient forJob(UUID job) {
        return new BlobClient(pool, time, retryPolicy, List.of(UploadClaim.jobMark(job)));
    }

    /** Returns a stream that computes the reference of a blob without storing the blob. */
    public static BlobOutputStream referenceOnly() {
        return new BlobOutputStream(null, List.of());
    }

    private ReconnectingChannel line(LongPredicate shouldRetry) {
        return new ReconnectingChannel(pool, time, shouldRetry);
    }

    /**
     * Returns a stream that stores a new blob, uploading only the chunks that the hosts do not have.
     * {@link BlobOutputStream#finish} returns the reference to the blob.
     */
    public BlobOutputStream store() {
        return new BlobOutputStream(line(retryPolicy), marks);
    }

    /**
     * Opens a stored blob. The stream either returns exactly the bytes that were written or throws an
     * {@code IOException}, which is a {@link ChunkNotFoundException} if the blob is gone.
     */
    public BlobInputStream read(BlobReference blob) {
        return read(blob, retryPolicy);
    }

    /**
     * Like {@link #read(BlobReference)}, with a custom retry policy.
     *
     * @param shouldRetry decides whether to retry, given how long the hosts have been unreachable in nanoseconds (0 at
     *     first); there are no retries after {@link #close}
     */
    public BlobInputStream read(BlobReference blob, LongPredicate shouldRetry) {
        return new BlobInputStream(line(shouldRetry), blob);
    }

    /** Returns the names of a blob's data chunks in order. Fails in the same ways as reading the blob. */
    public List<ChunkHash> chunkNames(BlobReference blob) throws IOException {
        try (ReconnectingChannel line = line(retryPolicy)) {
            return chunkNames(line, blob);
        }
    }

    /** Returns a client that downloads single chunks in any order. The space must support {@link ChunkRequest.GetAny}. */
    public ChunkFetcher fetcher() {
        return new ChunkFetcher(line(retryPolicy));
    }

    /** Keeps a blob for another hour and returns whether all of its chunks still exist. */
    public boolean renew(BlobReference blob) throws IOException {
        boolean isComplete = true;
        try (ReconnectingChannel line = line(retryPolicy)) {
            for (List<ChunkHash> names : parts(line, blob)) {
                isComplete &= renew(line, names);
            }
        } catch (ChunkNotFoundException e) {
            return false;
        }
        return isComplete;
    }

    /**
     * Renews chunks by looking them up. A lookup adds a reference to each chunk, which is dropped again here, so that
     * the blob's owner has to drop it only once, however often it was renewed.
     */
    private static boolean renew(ReconnectingChannel line, List<ChunkHash> names) throws IOException {
        Reply reply = line.attempt(
                now -> now.ask(number -> new ChunkRequest.Find(number, names)).answer());
        if (!(reply instanceof Reply.ChunksMissing missing)) {
            throw new IOException("the host sent an unexpected reply to a chunk lookup");
        }
        List<ChunkHash> found = new ArrayList<>(names);
        found.removeAll(missing.names());
        try {
            drop(line, found);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot release uploaded data chunks after renewing them; the chunks will stay until they expire in an hour",
                    e);
        }
        return missing.names().isEmpty();
    }

    /**
     * Drops the reference that was added when the blob was stored by or for the caller. The blob stays if others have
     * stored the same content.
     */
    public void drop(BlobReference blob) throws IOException {
        try (ReconnectingChannel line = line(retryPolicy)) {
            for (List<ChunkHash> names : parts(line, blob)) {
                drop(line, names);
            }
        }
    }

    /**
     * Drops a result that has been read. Of an untrusted worker's result, only what that worker has uploaded is dropped.
     *
     * @param worker the ID of the worker that has returned the result
     */
    public void dropResult(BlobReference blob, UUID worker, boolean isTrusted) throws IOException {
        try (ReconnectingChannel line = line(retryPolicy)) {
            for (List<ChunkHash> names : parts(line, blob)) {
                var claim = new UploadClaim(worker, names);
                Reply reply = line.attemptOnce(now -> now.ask(claim::toRequest).answer());
                drop(line, isTrusted ? names : claim.takenOverIn(reply));
            }
        }
    }

    private static void drop(ReconnectingChannel line, List<ChunkHash> names) throws IOException {
        if (!names.isEmpty()) {
            line.attemptOnce(now ->
                    now.ask(number -> new ChunkRequest.Drop(number, names)).answer());
        }
    }

    /** Closes idle connections. Transfers in progress continue for as long as their own connections last. */
    @Override
    public void close() {
        pool.close();
    }

    /**
     * Returns the names of all chunks of a blob, including those of chunk lists, in batches. Each name appears once,
     * just as {@link BlobOutputStream} references each chunk once.
     */
    private static List<List<ChunkHash>> parts(ReconnectingChannel line, BlobReference blob) throws IOException {
        Set<ChunkHash> names = new LinkedHashSet<>();
        collect(line, blob, names);
        if (names.stream().anyMatch(UploadClaim::isMark)) { // which would change the meaning of a request
            throw new ChunkNotFoundException(blob.root());
        }
        List<ChunkHash> all = List.copyOf(names);
        List<List<ChunkHash>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += CHUNKS_PER_REQUEST) {
            parts.add(all.subList(from, Math.min(all.size(), from + CHUNKS_PER_REQUEST)));
        }
        return parts;
    }

    private static void collect(ReconnectingChannel line, BlobReference blob, Set<ChunkHash> names) throws IOException {
        if (!blob.isSingleChunk()) {
            collect(line, blob.list(), names);
        }
        names.addAll(chunkNames(line, blob));
    }

    private static List<ChunkHash> chunkNames(ReconnectingChannel line, BlobReference blob) throws IOException {
        if (blob.isSingleChunk()) {
            return blob.length() == 0 ? List.of() : List.of(blob.root());
        }
        List<ChunkHash> names = new ArrayList<>();
        var list = new BlobInputStream(line, blob.list());
        for (long left = blob.chunkCount(); left > 0; left--) {
            names.add(ChunkHash.read(ByteBuffer.wrap(list.readNBytes(ChunkHash.BYTES))));
        }
        return names;
    }
}
