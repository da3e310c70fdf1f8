package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.util.UUID;
import org.gridspace.child.protocol.AskPort;
import org.gridspace.child.protocol.BadFrame;

/**
 * The grid as a running task reaches it: gets the requests that come out of the task's child, and gives it the answers. What a
 * request says is a stranger's word. For one task.
 */
public interface TaskPort {
    /** Longest request in bytes: one with the largest entry. */
    int MAX_REQUEST = AskPort.MOST_BYTES;

    /** The way back into the child. Thread-safe. */
    interface Answers {
        /**
         * Writes an answer into the child's pipe; waits as long as the child doesn't read.
         *
         * @param number the request's
         * @param frame a frame of the wire protocol, its length included, in its first {@code length} bytes
         * @throws IOException if the child has ended
         */
        void write(long number, byte[] frame, int length) throws IOException;

        /** Whether the child still lives. */
        boolean isOpen();

        /** Kills the child for what it did: "broke …", "left …". Doesn't wait. */
        void kill(String what);
    }

    /** The job that the task belongs to. */
    UUID job();

    /** The task's number within it, 0 or more. */
    int number();

    /** The task begins. */
    void begin(Answers answers);

    /**
     * A request. Called on the thread that runs the task; while it waits, nothing more is read from the child.
     *
     * @param frame as long as its length says, at most {@link #MAX_REQUEST}
     * @throws BadFrame if it is nothing that a child may send, for which it is killed
     */
    void asked(byte[] frame) throws BadFrame;

    /**
     * A task that the running one wants to have run by others. Called as {@link #asked}, and answered as a request is: by {@code Written} with the
     * number that the subtask has in the space in place of an entry's.
     *
     * @param number the request's
     * @param task by Java serialization, at most {@link #MAX_REQUEST} bytes
     * @throws BadFrame if it is nothing that a child may send, for which it is killed
     */
    void submitted(long number, byte[] task) throws BadFrame;

    /** The first bytes of a long result: the rest comes as {@link TaskReply.Returned}. None of it counts if the task ends otherwise. Called as {@link #asked}. */
    void returned(byte[] part);

    /**
     * The task has printed something. Called as {@link #asked}.
     *
     * @param text in UTF-8, cut anywhere
     * @param leftOut how many bytes have been left out since the task's beginning, as it printed more than the policy lets through
     */
    void printed(byte[] text, long leftOut);

    /** The task is over, whatever came of it: requests that have no answer are withdrawn. */
    void end();
}
