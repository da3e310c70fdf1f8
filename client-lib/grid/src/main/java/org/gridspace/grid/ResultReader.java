package org.gridspace.grid;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gridspace.client.piece.PieceInput;
import org.gridspace.client.piece.Pieces;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.code.ArrivingBytes;
import org.gridspace.code.ResultFilter;
import org.gridspace.code.StrangersResult;
import org.gridspace.code.TaskSerializer;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.GridException;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.gridspace.graph.Arrival;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultProof;
import org.gridspace.task.heap.Mentions;
import org.gridspace.travel.ResultHead;
import org.jspecify.annotations.Nullable;

/** Turns result entries into the ends of their futures. Immutable, thread-safe. */
final class ResultReader {
    /** Said of classes; not of results that are too large or take too long. */
    private static final String OWN_ONLY =
            ": such objects come only from this user's own workers, which have a copy of ~/.gridspace/local, or keys with the same owner";

    private static final int MAX_MESSAGE = 2_000;

    private final Set<String> ownClasses;
    private final @Nullable OwnerSecret secret;
    private final boolean isNear;
    private final LargeResults large;

    /**
     * For the results of a job.
     *
     * @param ownClasses binary names of the job's classes; may grow, safely for other threads
     * @param secret by which workers of this user prove their results; null if there is none
     * @param isNear whether this process runs the tasks itself
     * @param pieces where the large ones are
     */
    ResultReader(Set<String> ownClasses, @Nullable OwnerSecret secret, boolean isNear, Pieces pieces) {
        this.isNear = isNear;
        this.secret = secret;
        this.ownClasses = ownClasses;
        this.large = new LargeResults(pieces);
    }

    /** For those of strangers' workers only. */
    ResultReader(Set<String> ownClasses, Pieces pieces) {
        this(ownClasses, null, false, pieces);
    }

    /** Has {@link #complete} called: at once, or on another thread for a result that lies on the hosts' disks. */
    void inTurn(ResultEntry result, Runnable completing) {
        StoredBytes stored = ResultEntry.Kind.STORED.toString().equals(result.kind) ? stored(result) : null;
        if (stored == null) {
            completing.run();
        } else {
            large.await(stored, completing);
        }
    }

    /** Nobody will read a result: a large one goes from the hosts' disks. */
    void discard(ResultEntry result) {
        StoredBytes stored = ResultEntry.Kind.STORED.toString().equals(result.kind) ? stored(result) : null;
        if (stored != null) {
            large.drop(stored);
        }
    }

    /** The space is lost. */
    void breakOff(GridException why) {
        large.breakOff(why);
    }

    /** Completes the future; does nothing if it is done, say cancelled. */
    void complete(TaskFuture<?> future, ResultEntry result) {
        future.endedBy(result.worker);
        Optional<ResultEntry.Kind> kind = ResultEntry.Kind.of(result.kind);
        if (kind.isEmpty()) {
            future.fail(new TaskFailed("the worker answered in a way this version doesn't know: " + result.kind));
            return;
        }
        switch (kind.get()) {
            case RETURNED -> returned(future, result);
            case THREW -> future.fail(NetworkAdvice.addTo(thrown(future, result)));
            case NOT_LOADABLE ->
                future.fail(new TaskFailed("the worker can't load " + text(result.className) + ": "
                        + text(result.message)
                        + " (a task has what is on its program's class path; classes that the program has made while"
                        + " it ran stay there)"));
            case DIED ->
                future.fail(new TaskFailed(
                        text(result.message),
                        result.stackTrace == null ? null : new RemoteTrace(result.stackTrace),
                        certificate(result)));
            case FAILED -> future.fail(new TaskFailed(text(result.message)));
            case CANCELLED -> future.cancel(false);
            case REFUSED -> future.fail(new PolicyDenied(text(result.message)));
            case STORED -> fetch(future, stored(result), isOwn(result));
        }
    }

    private void returned(TaskFuture<?> future, ResultEntry result) {
        if (future.hasFixedValue()) {
            future.succeed(null);
            return;
        }
        if (result.value == null) {
            future.fail(new TaskFailed("the worker's answer carries no value"));
            return;
        }
        try {
            future.succeed(read(result.value, isOwn(result), future));
        } catch (Unreadable e) {
            future.fail(new TaskFailed("the task's result " + e.getMessage(), e.getCause()));
        }
    }

    /** Where a large result is; null if the worker's answer doesn't say so. */
    private static @Nullable StoredBytes stored(ResultEntry result) {
        try {
            StoredBytes stored = result.value == null ? null : StoredBytes.of(ResultProof.withoutProof(result.value));
            return stored == null || stored.length() > Integer.MAX_VALUE ? null : stored;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Reads a large result where it lies, and gives it up there once all of it has come, whatever it is. */
    private void fetch(TaskFuture<?> future, @Nullable StoredBytes stored, boolean isOwn) {
        if (stored == null) {
            future.fail(new TaskFailed("the worker's answer doesn't say where the result is"));
            return;
        }
        if (future.hasFixedValue()) {
            future.succeed(null);
        } else if (!future.isDone()) {
            try (PieceInput in = large.open(stored, future)) {
                try {
                    future.succeed(read(in, stored.length(), isOwn, future));
                } catch (Unreadable e) {
                    IOException problem = in.problem();
                    if (problem != null) {
                        future.fail(large.failure(stored, problem));
                        return;
                    }
                    future.fail(new TaskFailed("the task's result " + e.getMessage(), e.getCause()));
                }
            }
        }
        large.drop(stored);
    }

    /** Says why bytes can't be made an object. */
    private static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        Unreadable(String why, Throwable cause) {
            super(why, cause);
        }
    }

    /** Whether a worker of this program's user says so. */
    private boolean isOwn(ResultEntry result) {
        return isNear || secret != null && ResultProof.isOn(secret, result);
    }

    private @Nullable Object read(byte[] bytes, boolean isOwn, TaskFuture<?> future) throws Unreadable {
        return read(new ByteArrayInputStream(bytes), bytes.length, isOwn, future);
    }

    private @Nullable Object read(InputStream content, long length, boolean isOwn, TaskFuture<?> future)
            throws Unreadable {
        return Mentions.ofResult(() -> object(content, length, isOwn, future));
    }

    /** It runs code of the program's, which may throw whatever it likes: that is the end of this result, and of no other. */
    @SuppressWarnings("checkstyle:IllegalCatch")
    private @Nullable Object object(InputStream content, long length, boolean isOwn, TaskFuture<?> future)
            throws Unreadable {
        var bytes = new ArrivingBytes(content);
        var filter = new ResultFilter(ownClasses, (int) Math.min(Integer.MAX_VALUE, length), bytes);
        try {
            byte[] head = bytes.readNBytes(ResultHead.BYTES);
            if (ResultHead.isOn(head)) {
                Arrival arrival = isOwn
                        ? Arrival.TRUSTING
                        : new StrangersResult(filter.of(future.program()), (int) Math.min(Integer.MAX_VALUE, length));
                return ObjectGraph.read(bytes, future.loader(), arrival);
            }
            var all = new SequenceInputStream(new ByteArrayInputStream(head), bytes);
            return TaskSerializer.deserialize(all, length, future.loader(), filter);
        } catch (OutOfMemoryError e) {
            throw new Unreadable(
                    "of " + length + " bytes doesn't fit into this program's heap, which has at most "
                            + (Runtime.getRuntime().maxMemory() >> 20) + " MiB: -Xmx gives it more",
                    e);
        } catch (IOException | ClassNotFoundException | RuntimeException | Error e) {
            throw new Unreadable(
                    filter.refused()
                            .map(what -> "isn't let in here because of " + what
                                    + (e instanceof InvalidClassException refused && what.equals(refused.classname)
                                            ? OWN_ONLY
                                            : ""))
                            .orElse("can't be read here: " + e),
                    e);
        }
    }

    private Throwable thrown(TaskFuture<?> future, ResultEntry result) {
        String why = "";
        if (result.value != null) {
            try {
                if (read(result.value, isOwn(result), future) instanceof Throwable thrown) {
                    return thrown;
                }
            } catch (Unreadable e) {
                why = " (the exception itself " + e.getMessage() + ")";
            }
        }
        String message = result.message == null ? "" : ": " + text(result.message);
        return new TaskFailed(
                "the task threw " + text(result.className) + message + why,
                new RemoteTrace(result.stackTrace == null ? text(result.className) : result.stackTrace));
    }

    /** A stranger's words: nothing in it is taken for true, or for harmless, before it is bounded. */
    private static DeathCertificate certificate(ResultEntry result) {
        String output = result.lastOutput == null ? "" : result.lastOutput;
        String last = output.substring(Math.max(0, output.length() - ResultEntry.MAX_OUTPUT));
        return new DeathCertificate.Builder()
                .limit(result.limit, Boolean.TRUE.equals(result.measured))
                .end(result.exitCode, result.signal)
                .lastOutput(last.isEmpty() ? List.of() : last.lines().toList())
                .lastHeartbeat(result.lastHeartbeat == null ? null : Instant.ofEpochMilli(result.lastHeartbeat))
                .worker(result.worker)
                .ran(result.ranMillis == null ? null : Duration.ofMillis(result.ranMillis))
                .build();
    }

    private static String text(@Nullable String message) {
        return message == null ? "the worker gave no reason" : DeathCertificate.cleaned(message, MAX_MESSAGE);
    }
}
