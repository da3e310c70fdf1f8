package org.gridspace.sandbox.runtime.protocol;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.travel.TaskLineage;
import org.gridspace.travel.value.PerProcessValueCache;
import org.jspecify.annotations.Nullable;

/**
 * The channel through which one running task sends requests to its worker. Requests and replies are frames of the wire
 * protocol, including their length prefix. Thread-safe.
 */
public interface TaskRequestChannel {
    /** Maximum number of ordinary requests that may be waiting for a reply; see {@link RequestCategory#maxPending}. */
    int MAX_PENDING_REQUESTS = 64;

    /**
     * Maximum size of a request in bytes, which is enough for the largest entry. The worker kills a sandbox process
     * that sends more.
     */
    int MAX_REQUEST_BYTES = (8 << 20) + (1 << 16);

    /** Maximum number of files that a task may be sending at once. */
    int MAX_OPEN_FILES = 8;

    /** The number from which a file is a copy for the task's own use, and is deleted when the task has ended. */
    long TEMPORARY_FILES = 1L << 60;

    /** Returns the upper 64 bits of the job's UUID. */
    long jobHigh();

    /** Returns the lower 64 bits of the job's UUID. */
    long jobLow();

    /** Returns the task's number within its job. */
    int task();

    /** Returns the task's place among the subtasks of its top-level task. */
    TaskLineage lineage();

    /** Makes the given exception the outcome of the task, whatever its code returns or throws. */
    void failWith(RuntimeException failure);

    /** Returns whether the task's result is compared with the results of other workers. */
    default boolean hasQuorum() {
        return false;
    }

    /** Returns whether the task has finished, so that nothing more is sent. */
    boolean isFinished();

    /** Returns a positive request number that has not been used before in this process. */
    long number();

    /**
     * Reserves capacity for a request that will be {@linkplain #sendRequest sent} next, without blocking. Returns true if
     * capacity was reserved or the task has finished.
     */
    boolean tryReserve(long number, RequestCategory category);

    /**
     * Sends a request, blocking while its category has the maximum number of pending requests. The caller must then
     * call {@link #await}.
     *
     * @param category the category of the request
     * @param frame holds the request in its first {@code length} bytes
     * @return false if the task has finished and nothing was sent
     * @throws InterruptedException if the thread was interrupted while waiting for capacity; nothing was sent
     */
    boolean sendRequest(long number, RequestCategory category, byte[] frame, int length) throws InterruptedException;

    /**
     * Submits a subtask for other workers to run, in the same way as {@link #sendRequest} sends a request.
     *
     * @param task the serialized subtask
     * @return false if the task has finished and nothing was sent
     * @throws InterruptedException in the same case as {@link #sendRequest}
     */
    boolean submit(long number, byte[] task) throws InterruptedException;

    /** See {@link org.gridspace.task.heap.TaskGuard#countWaits}. */
    default void countWaits(int more) {}

    /** Returns whether files go to a worker. Otherwise the task runs in its program's process. */
    default boolean sendsFiles() {
        return false;
    }

    /** Sends the next bytes of a file, or with none its end, which is a request. Returns false if the task has finished. */
    default boolean sendFile(long number, byte[] bytes, int length) throws InterruptedException {
        return false;
    }

    /** Returns the folder for the temporary folders of a sandbox process, or null if there is no such process. */
    default @Nullable Path temporaryFolder() {
        return null;
    }

    /** Returns whether the policy grants little or no space in the {@link #temporaryFolder}. */
    default boolean hasLittleSpace() {
        return false;
    }

    /** Returns the size of the largest result that the task may return. */
    default long maxResultBytes() {
        return Integer.MAX_VALUE;
    }

    /** Warns the program that the task behaves differently than on a thread. May be called on any thread. */
    default void warn(String warning) {
        DifferenceWarnings.report(warning);
    }

    /** Sets the action that runs after the task, and after each of its elements. */
    default void cleanUpWith(Runnable action) {}

    /**
     * Runs the copy of a subtask.
     *
     * @throws IllegalStateException if the subtask makes a change that would be lost
     */
    default <T extends @Nullable Object> T callSubtask(Callable<T> subtask) throws Exception {
        return subtask.call();
    }

    /** Serializes one of the job's objects with Java serialization. */
    byte[] write(Object object) throws Exception;

    /** Deserializes the output of {@link #write}. */
    @Nullable
    Object read(byte[] bytes) throws Exception;

    /** See {@link org.gridspace.task.heap.HeapPort#make}. */
    HeapObject make(String type);

    /** See {@link org.gridspace.task.heap.HeapPort#array}. */
    @Nullable
    Object[] array(String type, int length);

    /** Sends a request that has no reply. Does nothing if the task has finished. */
    void sendOneWay(byte[] frame, int length);

    /**
     * Waits for the reply to a request that was {@linkplain #sendRequest sent}.
     *
     * @return the reply, or null if the task has finished
     * @throws InterruptedException if the thread was interrupted; the request remains pending
     */
    byte @Nullable [] await(long number) throws InterruptedException;

    /** Returns whether the class belongs to a library whose code must not run on data from untrusted workers. */
    default boolean isGuardedLibrary(Class<?> type) {
        return false;
    }

    /**
     * Prepares a serialized value for other processes of the job. The value is authenticated if the job trusts this worker, and otherwise put into a form that is accepted from untrusted workers.
     *
     * @param purpose what the data is; the reader must give the same purpose and number
     */
    default byte[] seal(byte[] serialized, Object value, String purpose, long number) throws Exception {
        return serialized;
    }

    /**
     * Prepares a serialized value for a reader that trusts it, such as {@link #read}. The bytes are unchanged, unless the value contains objects that arrived without their deserialization methods, which must not run in that reader either.
     */
    default byte[] guardHooks(byte[] serialized, Object value) throws IOException {
        return serialized;
    }

    /**
     * Deserializes data from another process of the job.
     *
     * @throws UntrustedDataException if the data is not authenticated, and the reader for untrusted data rejects it
     */
    default @Nullable Object open(byte[] bytes, String purpose, long number) throws Exception {
        return read(bytes);
    }

    /** Returns the broadcast and per-process values that this process keeps for the task's job. */
    default PerProcessValueCache processValues() {
        throw new IllegalStateException("this process keeps no values between tasks");
    }
}
