package org.gridspace.task.heap;

import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.jspecify.annotations.Nullable;

/**
 * Connects a process to the space that stores a shared heap, and serializes the values stored in that heap.
 * Thread-safe.
 */
public interface HeapPort {
    /**
     * Performs a step and blocks until its wait, if any, is over.
     *
     * <p>If the thread is interrupted, its interrupt flag stays set and the wait is cancelled. A wait for a signal then
     * ends without a signal, but only after the monitor is reacquired. A wait for a monitor ends without the monitor,
     * unless it has just been granted. All other operations run to completion.
     *
     * @throws HeapFailure if the step had no effect or its outcome is unknown
     */
    HeapNews step(HeapStep step);

    /**
     * Reads one segment of a large node.
     *
     * @throws HeapFailure as for {@link #step}, or with {@link HeapFailure.Reason#CHANGED} if the node no longer has
     *     the requested version
     */
    HeapStretch read(HeapReading reading);

    /**
     * Serializes the value of a field. Shared objects within the value are written as {@link SharedReference}s.
     *
     * @throws IllegalArgumentException if the value cannot be serialized
     */
    byte[] write(Object value);

    /**
     * Converts a serialized value into the form that is stored, for example by authenticating it. Unlike the result of
     * {@link #write}, this form may differ each time.
     *
     * @param serialized the result of {@link #write} for the value
     * @throws IllegalArgumentException if the value cannot be serialized
     */
    byte[] seal(HeapId heap, byte[] serialized, Object value);

    /**
     * Deserializes a value that {@link #seal} produced in any process.
     *
     * @throws IllegalArgumentException if the value cannot be read in this process
     */
    @Nullable
    Object read(byte[] bytes);

    /**
     * Called with the class of each object or array that this process shares, because other processes need the class to
     * read it.
     */
    default void shares(Class<?> type) {}

    /**
     * Creates an empty instance of a shared class with the constructor that weaving adds.
     *
     * @param type the binary name of the class
     * @throws IllegalArgumentException if the class is not found, does not belong to the program, or is not woven
     */
    HeapObject make(String type);

    /**
     * Creates an array of references.
     *
     * @param type the array's class name, as returned by {@link Class#getName}
     * @throws IllegalArgumentException if the class is not found, or is neither a class of the program nor a data class
     */
    @Nullable
    Object[] array(String type, int length);

    /**
     * Returns an object that identifies the current session. When the session in which this process held its monitors
     * is replaced, the result differs according to {@link Object#equals}. It may change early but never late: it
     * changes before any reply from the new session is returned.
     */
    default Object session() {
        return HeapPort.class;
    }

    /** Returns an object that identifies the space. A space that was restored from a backup has the heap IDs of the original. */
    default Object space() {
        return HeapPort.class;
    }

    /** Converts a failure into the exception that the program or task sees when this process has lost a claim. */
    default RuntimeException lost(HeapFailure failure) {
        return failure;
    }

    /** Returns the guard of the task that the calling thread works for, or null for a thread of a program. */
    default @Nullable TaskGuard guard() {
        return TaskHeaps.guardOfThread();
    }

    /** Returns whether this port serves a task in a sandbox process. */
    default boolean isOfTask() {
        return false;
    }
}
