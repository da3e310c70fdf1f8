package org.gridspace.server.engine.command;

import java.util.function.LongFunction;
import org.gridspace.wire.Operation;

/**
 * An input to a space's state machine. Times are durations in milliseconds on the space's clock ({@link SpaceTime});
 * {@link Long#MAX_VALUE} means forever, and sums never overflow. The engine takes ownership of the byte arrays in a
 * command.
 */
public sealed interface Command permits ServiceCommand, IdempotentCommand, Command.OfSession {
    /** Returns the number of the session that issued the command, or 0 if the service itself issued it. */
    long session();

    /**
     * A client's request, together with its session. The {@link CommandOutcome} has the same name as the request's reply. A
     * request that has to wait first yields {@link CommandOutcome.Blocked}.
     */
    record OfSession(long session, Operation request) implements Command {
        /** Returns the identity of the request. */
        public Origin origin() {
            return new Origin(session, request.sequence());
        }
    }

    /**
     * Identifies a request.
     *
     * @param session the session's number in this space
     * @param sequence the request's sequence number in its session, which is at least 1 and never reused
     */
    record Origin(long session, long sequence) {
        /** Returns a command for the request that the given function creates from this sequence number. */
        public OfSession asks(LongFunction<Operation> request) {
            return new OfSession(session, request.apply(sequence));
        }
    }
}
