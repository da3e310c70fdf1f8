package org.gridspace.server.engine.command;

import java.util.function.LongFunction;
import org.gridspace.wire.Operation;

/**
 * What can be asked of a space. Times are durations in milliseconds of space time; {@link Long#MAX_VALUE} means for
 * ever, and no sum overflows. Byte arrays belong to the engine once they are in a command.
 */
public sealed interface Command permits ServiceCommand, PlainCommand, Command.OfSession {
    /** The number of the session that asks for it, 0 if nobody does but the service. */
    long session();

    /** What a client has asked, and in which session. Its {@link Outcome} is named as its reply is; one that waits is {@link Outcome.Blocked} first. */
    record OfSession(long session, Operation request) implements Command {
        /** Which request this is. */
        public Origin origin() {
            return new Origin(session, request.sequence());
        }
    }

    /**
     * Names a request.
     *
     * @param session the session's number in this space
     * @param sequence the request's number in its session, 1 or more, never used twice
     */
    record Origin(long session, long sequence) {
        /** The command of the request that is made for this number. */
        public OfSession asks(LongFunction<Operation> request) {
            return new OfSession(session, request.apply(sequence));
        }
    }
}
