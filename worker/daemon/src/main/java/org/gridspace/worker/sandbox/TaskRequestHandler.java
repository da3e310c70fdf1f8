package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;

/**
 * Connects one running task to the grid: receives the requests from the task's sandbox process and sends back the
 * replies. The content of the requests is untrusted.
 */
public interface TaskRequestHandler {
    /** Maximum length of a request in bytes, which is that of a request with the largest entry. */
    int MAX_REQUEST = TaskRequestChannel.MAX_REQUEST_BYTES;

    /** Sends replies to the sandbox process. Thread-safe. */
    interface ReplyChannel {
        /**
         * Writes a reply to the process's pipe, blocking while the process does not read.
         *
         * @param number the number of the request
         * @param frame an array whose first {@code length} bytes are a wire protocol frame, including its length prefix
         * @throws IOException if the process has exited
         */
        void write(long number, byte[] frame, int length) throws IOException;

        /** Returns whether the process is still alive. */
        boolean isOpen();

        /**
         * Kills the process without blocking. The reason is worded to follow "the sandbox process", as in "violated …"
         * or "left …".
         */
        void kill(String what);
    }

    /** Returns the ID of the task's job. */
    UUID job();

    /** Returns the task's number within its job, 0 or greater. */
    int number();

    /** Called when the task starts. */
    void begin(ReplyChannel answers);

    /**
     * Handles a request. Called on the thread that runs the task; while this method blocks, nothing more is read from
     * the process.
     *
     * @param frame the complete frame, at most {@link #MAX_REQUEST} bytes
     * @throws BadFrameException if the request is not allowed, in which case the process is killed
     */
    void onRequest(byte[] frame) throws BadFrameException;

    /**
     * Handles a subtask that the running task submits for other workers to run. Called on the same thread as
     * {@link #onRequest}. The reply is a {@code Written} that carries the subtask's number instead of an entry ID.
     *
     * @param number the number of the request
     * @param task the subtask in Java serialization format, at most {@link #MAX_REQUEST} bytes
     * @throws BadFrameException if the request is not allowed, in which case the process is killed
     */
    void onSubtask(long number, byte[] task) throws BadFrameException;

    /**
     * Receives a leading part of a large result. The last part arrives as {@link TaskReply.Returned}; if the task ends
     * in any other way, all parts are discarded. Called on the same thread as {@link #onRequest}.
     */
    void onResultPart(byte[] part);

    /**
     * Makes a hard link to a file into which the task may then write the start of its result. Returns false if the result
     * must arrive in parts. Called on the same thread as {@link #onRequest}.
     */
    default boolean linkResult(Path buffer) {
        return false;
    }

    /** Learns that the linked file holds the start of the result, and has this length. Parts may follow. */
    default void onLinkedResult(int length) {}

    /**
     * Receives the next bytes of a file, or with none its end, which is answered with the name of the blob. Called on the same
     * thread as {@link #onRequest}.
     *
     * @param number the number of the request
     */
    default void onFilePart(long number, byte[] part) throws BadFrameException {
        throw new BadFrameException("this task cannot return files");
    }

    /**
     * Receives output of the task. Called on the same thread as {@link #onRequest}.
     *
     * @param text UTF-8 text, which may be split at any byte
     * @param leftOut the number of bytes dropped since the task started because it exceeded the policy's output limit
     */
    void onOutput(byte[] text, long leftOut);

    /** Learns that a task in its program's process begins (1) or ends (-1) a wait for shared objects, which needs no request here. */
    default void countWaits(int more) {}

    /** Receives a line that native code or another program has printed while the task was running, on any thread. */
    default void onNativeOutput(String line) {}

    /** Called when the task has ended, with any outcome. Withdraws all unanswered requests. */
    void end();
}
