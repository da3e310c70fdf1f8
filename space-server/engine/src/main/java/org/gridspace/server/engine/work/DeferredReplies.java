package org.gridspace.server.engine.work;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;

/**
 * Tracks transaction requests whose reply is deferred until a remote transaction manager or participant has responded.
 */
final class DeferredReplies {
    private final SessionTable sessions;
    private final ApplyContext context;

    DeferredReplies(SessionTable sessions, ApplyContext context) {
        this.sessions = sessions;
        this.context = context;
    }

    /** Defers the reply to a request. The request is answered at most once. */
    CommandOutcome defer(SessionState session, Command.Origin origin, List<Command.Origin> waiting) {
        session.undecided().add(origin.sequence());
        waiting.add(origin);
        return new CommandOutcome.Blocked();
    }

    /** Answers a request, unless its session has ended in the meantime. */
    void answer(Command.Origin origin, CommandOutcome outcome) {
        SessionState session = sessions.get(origin.session());
        if (session != null && session.undecided().remove(origin.sequence())) {
            if (outcome instanceof CommandOutcome.Settled settled) {
                session.storeReceipt(
                        origin.sequence(), settled); // without a receipt, a retry would find the transaction unknown
            }
            context.complete(origin, outcome);
        }
    }

    /** Answers all requests in the list and clears it. */
    void answerAll(List<Command.Origin> waiting, CommandOutcome outcome) {
        List<Command.Origin> now = List.copyOf(waiting);
        waiting.clear();
        now.forEach(origin -> answer(origin, outcome));
    }
}
