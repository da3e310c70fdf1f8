package org.gridspace.worker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.gridspace.client.piece.PieceOutput;
import org.gridspace.client.piece.Pieces;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.TaskEntry;
import org.jspecify.annotations.Nullable;

/** One task's result as it comes out of its child: what fits into an entry goes there, and more than that onto the disks of the space's hosts. Confined to the slot's thread. */
final class ResultParts {
    private static final Logger LOG = System.getLogger(ResultParts.class.getName());

    private final Pieces pieces;
    private final Executor threads;
    private final boolean isSubtasks;
    private final ByteArrayOutputStream few = new ByteArrayOutputStream(0);
    private @Nullable PieceOutput many;
    private @Nullable IOException problem;
    private long length;
    private boolean finished;

    /**
     * None yet.
     *
     * @param threads may be kept waiting
     * @param isSubtasks whether it has to fit into an entry, as whoever waits for it is another task
     */
    ResultParts(Pieces pieces, Executor threads, boolean isSubtasks) {
        this.pieces = pieces;
        this.threads = threads;
        this.isSubtasks = isSubtasks;
    }

    /** The next bytes. A problem is told in the end. */
    void add(byte[] bytes) {
        length += bytes.length;
        if (problem != null) {
            return;
        }
        try {
            if (many == null && length > TaskEntry.MAX_BYTES) {
                if (isSubtasks) {
                    throw new IOException("a subtask returns at most " + TaskEntry.MAX_BYTES + " bytes");
                }
                many = pieces.store();
                few.writeTo(many);
                few.reset();
            }
            if (many == null) {
                few.writeBytes(bytes);
            } else {
                many.write(bytes);
            }
        } catch (IOException e) {
            few.reset();
            problem = e;
        }
    }

    /**
     * Puts the result into its entry, or what it takes to get it.
     *
     * @param rest its last bytes
     * @throws IOException if the space's hosts don't take it
     */
    void finish(byte[] rest, ResultEntry result) throws IOException {
        if (length == 0 && rest.length <= TaskEntry.MAX_BYTES) {
            result.value = rest;
            return;
        }
        add(rest);
        if (problem != null) {
            throw new IOException(
                    "the task's result of " + length + " bytes can't be brought to the space: " + problem.getMessage(),
                    problem);
        }
        if (many == null) {
            result.value = few.toByteArray();
        } else {
            result.value = many.finish().toByteArray();
            result.kind = Kind.STORED.toString();
            finished = true;
        }
    }

    /** Nobody will ever read that result: the hosts needn't keep it, and are told so later. */
    static void drop(@Nullable ResultEntry result, Pieces pieces, Executor threads) {
        byte[] name = result == null || !Kind.STORED.toString().equals(result.kind) ? null : result.value;
        if (name != null) {
            later(threads, () -> drop(StoredBytes.of(name), pieces));
        }
    }

    private static void later(Executor threads, Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "The worker ends: a result that nobody reads stays with the hosts for an hour");
        }
    }

    private static void drop(StoredBytes stored, Pieces pieces) {
        try {
            pieces.drop(stored);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A result that nobody reads stays with the hosts for an hour: " + e.toString());
        }
    }

    /** The task has ended. If it was in the middle of a long result, nobody will read what there is of it. */
    void close() {
        PieceOutput out = many;
        if (out == null) {
            return;
        }
        if (finished) {
            out.close();
        } else {
            later(threads, () -> undo(out));
        }
    }

    /** Only what is finished has a name by which it can be dropped. */
    private void undo(PieceOutput out) {
        try (out) {
            drop(out.finish(), pieces);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The beginning of a result stays with the hosts for an hour: " + e.toString());
        }
    }
}
