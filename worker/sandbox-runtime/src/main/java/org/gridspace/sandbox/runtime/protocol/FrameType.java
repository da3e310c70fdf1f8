package org.gridspace.sandbox.runtime.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The types of frames between a worker and its sandbox process. The ordinal is sent over the pipe, so new constants
 * must be added at the end.
 */
public enum FrameType {
    /** To the sandbox process, once, as the first frame. Contains the {@link SandboxProcessSettings}. */
    CONFIGURE,
    /** To the sandbox process, at any time. Contains a number to send back in a {@link #PONG}. */
    PING,
    /**
     * To a sandbox process that has no job yet: test the OS isolation. Contains the port on which the worker listens.
     */
    EXAMINE,
    /**
     * To the sandbox process, once: load a job. Contains the jar's SHA-256 in hexadecimal, the number of class path
     * entries, each entry as a string, the keys for task data or null, and the bytes of the jar. Classes in the jar take precedence over those on the
     * class path.
     */
    LOAD,
    /**
     * To the sandbox process: run a task. Contains the job's UUID as two 64-bit integers, the task's number within the
     * job (-1 if the task has no access to the grid), and the task, in Java serialization or
     * {@link org.gridspace.travel.TaskEnvelope} format.
     */
    RUN,
    /** To the worker: the process is configured and waiting for a job. Empty. */
    READY,
    /** To the worker: the reply to a {@link #PING}, with the same number. */
    PONG,
    /**
     * To the worker: the reply to {@link #EXAMINE}. Contains one string for each resource that is accessible but should
     * not be.
     */
    EXAMINED,
    /** To the worker: the jar was loaded. Empty. */
    LOADED,
    /** To the worker: the jar was rejected. Contains the reason. */
    REFUSED,
    /**
     * To the worker: the task has returned. Contains its run time in nanoseconds, and its result in the same
     * serialization format as the task.
     */
    RETURNED,
    /**
     * To the worker: the task threw an exception. Contains the class name, the message (nullable), the stack trace and
     * the serialized throwable (nullable).
     */
    THREW,
    /** To the worker: a class cannot be loaded. Contains its name and the reason. */
    NOT_LOADABLE,
    /**
     * To the worker, from a running task with access to the grid: a request as a wire protocol frame, including its
     * length prefix. The sandbox process chooses the request number.
     */
    ASK,
    /**
     * To the sandbox process: the reply to an {@link #ASK}. Contains the request number and a wire protocol frame,
     * including its length prefix.
     */
    ANSWER,
    /**
     * To the worker, instead of a reply: the job has reached a limit and the process is exiting. Contains the name of
     * the limit as in policy files, a one-line description and a stack trace (nullable).
     */
    LIMIT,
    /**
     * To the worker, from a running task with access to the grid: submit a subtask for any worker with a free slot.
     * Contains a request number, as for {@link #ASK}, and the serialized subtask. The reply is {@code Written},
     * with the subtask's number as the entry ID.
     */
    SUBMIT,
    /** To the sandbox process: forget the worker's probe tasks, so that a job can be loaded. Empty. */
    UNLOAD,
    /** To the worker: the reply to {@link #UNLOAD}. Empty. */
    UNLOADED,
    /**
     * To the worker, while a result is being written: the next bytes of the result, at most
     * {@link SandboxProcessSettings#LARGE_RESULT_BYTES}. A short remainder is sent in {@link #RETURNED}.
     */
    PART,
    /**
     * To the worker, while a task runs. Contains the number of output bytes dropped so far, as a 64-bit integer, and
     * the output since the previous frame of this type.
     */
    PRINTED,
    /**
     * To the sandbox process: run tasks with consecutive numbers back to back. Starts like {@link #RUN}. In
     * place of the single task, it contains the number of tasks, the maximum size of a result, the total size of results
     * and the time in nanoseconds after which no further task starts, and each task as a byte array. The last task that
     * runs is answered like a {@link #RUN}, and each task before it with {@link #NEXT}.
     */
    RUN_BATCH,
    /**
     * To the worker: like {@link #RETURNED} for a task of a {@link #RUN_BATCH}, when the next task has started. It
     * may follow only a frame that ended a task or a request. After any other frame, even a {@link #PONG}, the running
     * task is the last.
     */
    NEXT,

    /**
     * To a sandbox process that has a job: add another jar of that job. Contains the jar's SHA-256 in hexadecimal and its
     * bytes. The reply is {@link #LOADED}, or {@link #REFUSED} if the jar's tasks need another process.
     */
    ADD_JAR,

    /**
     * To the sandbox process, at any time: the task with the given number has been cancelled. A batch of a mapping then
     * returns after its current element. For any other running task, the process exits.
     */
    CANCEL,

    /** To the sandbox process, at any time: report where the job's threads are. Empty. */
    SHOW_STACKS,

    /** To the worker: the reply to {@link #SHOW_STACKS}. Contains the stack traces as text. */
    STACKS,
    /**
     * To the worker, from a running task: the next bytes of a file, after a request number that identifies the file. A frame
     * without bytes ends the file, and is answered like an {@link #ASK} for an input, with the name of the blob.
     */
    FILE,
    /** To the worker: the running programs may outlive their task. Contains a request number, and gets an empty {@link #ANSWER}. */
    KEEP_PROGRAMS,
    /** To the sandbox process, before a job's {@link #LOAD}: 1 to keep the inherited buffers for results, or 0 to close them. */
    KEEP_BUFFERS,
    /** To the worker: the running task has begun to write a large result. Empty. */
    WANT_BUFFER,
    /** To the sandbox process: the reply to {@link #WANT_BUFFER}. Contains the number of a buffer, or -1. */
    USE_BUFFER,
    /** To the worker: the buffer holds the start of the result. Contains the number of those bytes. */
    FILLED,
    /** To the sandbox process, at any time: report the element at which the running batch of a mapping is. Empty. */
    SHOW_POSITION,
    /** To the worker: the reply to {@link #SHOW_POSITION}. Contains the position, which is 0 for any other task. */
    POSITION;

    private static final FrameType[] ALL = values();

    static @Nullable FrameType fromOrdinal(int number) {
        return number >= 0 && number < ALL.length ? ALL[number] : null;
    }
}
