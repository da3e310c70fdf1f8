package org.gridspace.grid.result;

import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.grid.state.JobWarnings;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.travel.ResultHeader;
import org.jspecify.annotations.Nullable;

/** Deserializes the value or exception of a task. Immutable and thread-safe. */
final class ResultDeserializer {
    private final JobAllowLists allowLists;
    private final JobWarnings warnings;

    ResultDeserializer(JobAllowLists allowLists, JobWarnings warnings) {
        this.warnings = warnings;
        this.allowLists = allowLists;
    }

    /**
     * Reads a value.
     *
     * @param length the number of bytes in {@code content}
     * @param isTrusted whether the job trusts the worker that wrote the bytes
     * @throws ResultRefusedException if the value would be accepted only from a trusted worker
     * @throws UnreadableResultException if the value cannot be read for another reason
     */
    @SuppressWarnings("NullAway") // the operation may return null
    @Nullable
    Object read(InputStream content, long length, boolean isTrusted, TaskFuture<?> future)
            throws UnreadableResultException {
        return warnings.<@Nullable Object, UnreadableResultException>during(
                () -> ReferencedSharedObjects.ofResult(() -> deserialize(content, length, isTrusted, future)),
                why -> new UnreadableResultException("was refused, because " + why, new IllegalStateException(why)));
    }

    /** Deserializes a value. This runs application code that may throw anything, which must fail only this result. */
    @SuppressWarnings("checkstyle:IllegalCatch")
    private @Nullable Object deserialize(InputStream content, long length, boolean isTrusted, TaskFuture<?> future)
            throws UnreadableResultException {
        try {
            if (!ResultHeader.isPresentIn(content.readNBytes(ResultHeader.BYTES))) {
                throw new StreamCorruptedException("the data does not start with the header of a task result");
            }
            long graphLength = length - ResultHeader.BYTES;
            return isTrusted
                    ? ObjectGraph.read(
                            content,
                            graphLength,
                            future.loader(),
                            allowLists.of(future).skippedHooks())
                    : ObjectGraph.readUntrusted(content, graphLength, allowLists.of(future));
        } catch (RefusedClassException e) {
            throw new ResultRefusedException("was refused because its worker is not trusted: " + e.getMessage(), e);
        } catch (OutOfMemoryError e) {
            throw new UnreadableResultException(
                    "of " + length + " bytes does not fit into this program's heap of at most "
                            + (Runtime.getRuntime().maxMemory() >> 20) + " MiB; increase the heap with -Xmx",
                    e);
        } catch (IOException | ClassNotFoundException | RuntimeException | Error e) {
            throw new UnreadableResultException("cannot be read by this program: " + e, e);
        }
    }
}
