package org.gridspace.task.heap;

import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.jspecify.annotations.Nullable;

/** A process's way to the space that keeps a heap. Thread-safe. */
public interface HeapPort {
    /**
     * Does a step, and waits for what it waits for. A thread that is interrupted meanwhile stays so, and its request is withdrawn: a wait for a signal ends without one,
     * but not without the monitor; a wait for a monitor ends without it unless it has just come. All else is waited for.
     *
     * @throws HeapFailure if nothing of it was done, or nobody knows
     */
    HeapNews step(HeapStep step);

    /**
     * Reads a stretch of a large node.
     *
     * @throws HeapFailure as {@link #step}; {@link HeapFailure.Reason#CHANGED} if the node is no longer as of that version
     */
    HeapStretch read(HeapReading reading);

    /**
     * A value that belongs to a field, as bytes. What it holds of shared objects becomes {@link SharedReference}s.
     *
     * @throws IllegalArgumentException if it can't be serialized; the message says what
     */
    byte[] write(Object value);

    /**
     * What {@link #write} was given, anywhere.
     *
     * @throws IllegalArgumentException if that can't be read here; the message says why
     */
    @Nullable
    Object read(byte[] bytes);

    /** Hears of the class of each object, or array, that becomes shared here: whoever reads it elsewhere needs that. */
    default void shares(Class<?> type) {}

    /**
     * Makes an empty object of a shared class, by the constructor that weaving adds.
     *
     * @param type the class's binary name
     * @throws IllegalArgumentException if there is no such class here, it isn't one of the program's, or isn't woven; the message says which
     */
    HeapObject make(String type);

    /**
     * Makes an array of anything but primitives.
     *
     * @param type the array's class, as {@link Class#getName} says it
     * @throws IllegalArgumentException if there is no such class here, or it isn't one of the program's or of data
     */
    @Nullable
    Object[] array(String type, int length);

    /**
     * Something that is another one, by identity or {@link Object#equals}, once the session is over in which this process had its monitors, and another has begun. It may be early, and is never late: what was
     * answered in a session is answered after this tells of it.
     */
    default Object session() {
        return HeapPort.class;
    }

    /** What a program, or a task, is to catch when a claim of its process was lost. */
    default RuntimeException lost(HeapFailure failure) {
        return failure;
    }
}
