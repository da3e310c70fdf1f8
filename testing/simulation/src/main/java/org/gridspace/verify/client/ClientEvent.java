package org.gridspace.verify.client;

import java.io.Serializable;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/**
 * A report that a test client process sends to the verifying process, which started it. Times come from
 * {@link System#nanoTime}, which all processes on a Linux machine share.
 */
public sealed interface ClientEvent extends Serializable {
    /**
     * The client is about to send a request.
     *
     * @param operation the client's number for the operation
     * @param session the number of sessions that the client has had
     */
    record Asked(long nanos, long operation, int session, RecordedRequest action) implements ClientEvent {}

    /**
     * The client has the result of a request.
     *
     * @param session the number of sessions that the client has had by now
     */
    record Told(long nanos, long operation, int session, OperationResult result) implements ClientEvent {}

    /** The client has connected, or has completed its last command. */
    record Idle() implements ClientEvent {}
}
