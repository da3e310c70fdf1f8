package org.gridspace.child.protocol;

import org.jspecify.annotations.Nullable;

/** What a frame is about. The ordinal is its number on the pipe: append only. */
public enum FrameType {
    /** To the child, first and once: {@link ChildSettings}. */
    CONFIGURE,
    /** To the child, at any time: a number that it sends back. */
    PING,
    /** To a blank child: the port of a listener of the worker's; it tries what the operating system lets it reach. */
    EXAMINE,
    /**
     * To the child, once: SHA-256 of a jar in hexadecimal; a number, and as many texts, the places of the program's class
     * path; then the bytes of the jar, whose classes come before the same ones there.
     */
    LOAD,
    /**
     * To the child: the job's UUID as two big numbers and the task's number within it (-1 if it has no way to the grid), then a task, by
     * Java serialization or as {@link org.gridspace.travel.TaskParts}.
     */
    RUN,
    /** To the worker: guarded and waiting. Empty. */
    READY,
    /** To the worker: the number of a {@link #PING}. */
    PONG,
    /** To the worker: texts, one for each thing that is within reach but should not be. */
    EXAMINED,
    /** To the worker: the jar is loaded. Empty. */
    LOADED,
    /** To the worker: the jar is refused; a text says why. */
    REFUSED,
    /** To the worker: the result, as the task came. */
    RETURNED,
    /** To the worker: class name, message (may be missing), stack trace, the throwable's bytes (may be missing). */
    THREW,
    /** To the worker: the name of the class that can't be loaded, and why. */
    NOT_LOADABLE,
    /**
     * To the worker, while a task runs that has a way to the grid: a request in a frame of the wire protocol, its length included,
     * under a number that the child chose.
     */
    ASK,
    /** To the child: the reply to an {@link #ASK}, under its number, in a frame of the wire protocol, its length included. */
    ANSWER,
    /**
     * To the worker, instead of an answer: the job has reached a limit, and the child ends. The limit's name as in policy
     * files, what happened in one line, a stack trace (may be missing).
     */
    LIMIT,
    /**
     * To the worker, while a task runs that has a way to the grid: a number as of an {@link #ASK}, and a task by Java serialization, to be run by
     * whoever has a place for it. Answered like an ASK, by Written with the subtask's number in place of an entry's.
     */
    SUBMIT,
    /** To the worker, while a task's result is written: its next {@link ChildSettings#PART} bytes. What is left of it comes with {@link #RETURNED}. */
    PART,
    /**
     * To the worker, while a task runs: how many bytes of its output have been left out so far, as a big number, and then what it has printed
     * since the last one.
     */
    PRINTED;

    private static final FrameType[] ALL = values();

    static @Nullable FrameType numbered(int number) {
        return number >= 0 && number < ALL.length ? ALL[number] : null;
    }
}
