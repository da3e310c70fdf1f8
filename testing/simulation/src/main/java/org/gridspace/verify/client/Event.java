package org.gridspace.verify.client;

import java.io.Serializable;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Result;

/** What a client process tells. Times are {@link System#nanoTime}, which all processes of a Linux machine share. */
public sealed interface Event extends Serializable {
    /**
     * It is going to ask.
     *
     * @param operation the client's number for it
     * @param session how many sessions the client has had
     */
    record Asked(long nanos, long operation, int session, Action action) implements Event {}

    /**
     * It knows what came of it.
     *
     * @param session how many sessions the client has had by now
     */
    record Told(long nanos, long operation, int session, Result result) implements Event {}

    /** It has done what it was told last. */
    record Idle() implements Event {}
}
