package org.gridspace.server.engine;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;

/** Requests in commands. */
public final class Asked {
    private Asked() {}

    /** What a session has asked; null for any other command. */
    public static Request in(Command command) {
        return command instanceof Command.OfSession numbered ? numbered.request() : null;
    }

    /** The step in a command that has one. */
    public static HeapStep stepOf(Command command) {
        return ((HeapRequest.Sync) in(command)).step();
    }

    /** The same command under guards. */
    public static Command.OfSession guarded(List<Request.Guard> guards, Command command) {
        return new Command.OfSession(command.session(), new Request.Guarded(guards, in(command)));
    }
}
