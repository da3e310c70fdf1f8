package org.gridspace.child.protocol;

import java.util.concurrent.Callable;
import org.gridspace.task.heap.HeapObject;
import org.jspecify.annotations.Nullable;

/** The pipe to the worker as one running task has it. Frames are such of the wire protocol, their length included. Thread-safe. */
public interface AskPort {
    /** Most requests of the usual kind without an answer: see {@link Place#most}. */
    int MOST_OPEN = 64;

    /** Bytes of a request: one with the largest entry. The worker kills a child that sends more. */
    int MOST_BYTES = (8 << 20) + (1 << 16);

    /** The upper half of the job's UUID. */
    long jobHigh();

    /** The lower half of the job's UUID. */
    long jobLow();

    /** The task's number within its job. */
    int task();

    /** A number for a request, never used before in this process; 1 or more. */
    long number();

    /** Takes a place for a request that is {@linkplain #ask asked} next, if there is one; true also if the task is over. */
    boolean enter(long number, Place place);

    /**
     * Sends a request, as soon as it has a place among those without an answer. {@link #await} must follow.
     *
     * @param place of which kind it is
     * @param frame a request in its first {@code length} bytes
     * @return false if the task is over, and nothing was sent
     * @throws InterruptedException if the thread was interrupted while it waited for a place; nothing was sent
     */
    boolean ask(long number, Place place, byte[] frame, int length) throws InterruptedException;

    /**
     * Sends a task for others to run, as {@link #ask} sends a request.
     *
     * @param task by Java serialization
     * @return false if the task is over, and nothing was sent
     * @throws InterruptedException as {@link #ask}
     */
    boolean submit(long number, byte[] task) throws InterruptedException;

    /** Runs something of the job's with all rights that the job has, and no others, whoever calls this. */
    <T extends @Nullable Object> T call(Callable<T> ofJob) throws Exception;

    /** An object of the job's by Java serialization, written as {@link #call} runs things. */
    byte[] write(Object object) throws Exception;

    /** What {@link #write} was given, read in the same way. */
    @Nullable
    Object read(byte[] bytes) throws Exception;

    /** As {@link org.gridspace.task.heap.HeapPort#make}. */
    HeapObject make(String type);

    /** As {@link org.gridspace.task.heap.HeapPort#array}. */
    @Nullable
    Object[] array(String type, int length);

    /** Sends a request that isn't answered. Does nothing if the task is over. */
    void tell(byte[] frame, int length);

    /**
     * Waits for the answer to a request that was {@linkplain #ask asked}.
     *
     * @return the answer; null if the task is over
     * @throws InterruptedException if the thread was interrupted; the answer is still to come
     */
    byte @Nullable [] await(long number) throws InterruptedException;
}
