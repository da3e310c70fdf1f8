package org.gridspace.server.engine.work;

import org.gridspace.server.engine.command.PlainCommand;
import org.gridspace.server.engine.entries.Checks;
import org.gridspace.server.engine.entries.Contents;
import org.gridspace.server.engine.session.OutOfScope;
import org.gridspace.server.engine.session.Scope;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Families;
import org.gridspace.wire.Operation;

/**
 * Where every command of a scoped session comes through before it is done. A command that is new has to be let through or refused
 * here: nothing compiles before.
 */
public final class ScopeGate {
    /** Transactions of one session. */
    public static final int MOST_TRANSACTIONS = 64;
    /** Blocked requests of one session. */
    public static final int MOST_WAITS = 256;
    /** Templates of one request: each may mean a look at all entries of the scope. */
    public static final int MOST_TEMPLATES = 16;
    /** Entries of one batch take by ranges, for which a scope has no index: each means a look at all entries of the scope. */
    public static final int MOST_BY_RANGE = 4;

    private final Scopes scopes;
    private final Contents contents;
    private final Checks checks;
    private final Turn turn;
    private final Families<ScopeView, Operation> requests;

    public ScopeGate(SpaceState state) {
        scopes = state.scopes();
        contents = state.contents();
        checks = state.checks();
        turn = state.turn();
        requests = new Families<>(new ScopedRequests());
    }

    /** What a session may refer to, for one command. */
    public ScopeView view(Session session, Scope scope) {
        return new ScopeView(session, scope, contents, checks, turn);
    }

    /** The request as it is to be done; {@link OutOfScope} if it isn't. */
    public Operation pass(Operation request, ScopeView view) {
        return request.accept(requests, view);
    }

    /** The command as it is to be done; {@link OutOfScope} if it isn't. */
    public PlainCommand pass(PlainCommand command, ScopeView view) {
        return command.accept(new PlainCommands(scopes, view));
    }

    static OutOfScope notDone(Record command) {
        return new OutOfScope(
                Refusal.OUT_OF_SCOPE,
                "not done for a scoped session: " + command.getClass().getSimpleName());
    }

    private record PlainCommands(Scopes scopes, ScopeView view) implements PlainCommand.Visitor<PlainCommand> {
        @Override
        public PlainCommand detachSession(PlainCommand.DetachSession command) {
            return command;
        }

        @Override
        public PlainCommand renewSession(PlainCommand.RenewSession command) {
            return command;
        }

        @Override
        public PlainCommand closeSession(PlainCommand.CloseSession command) {
            return command;
        }

        @Override
        public PlainCommand abandonSession(PlainCommand.AbandonSession command) {
            return command;
        }

        @Override
        public PlainCommand cutShort(PlainCommand.CutShort command) {
            throw notDone(command);
        }

        @Override
        public PlainCommand acknowledge(PlainCommand.Acknowledge command) {
            return command;
        }

        @Override
        public PlainCommand acknowledgeEvents(PlainCommand.AcknowledgeEvents command) {
            throw notDone(command);
        }

        @Override
        public PlainCommand defineType(PlainCommand.DefineType command) {
            scopes.admit(command.type(), view.scope());
            return command;
        }

        @Override
        public PlainCommand describeType(PlainCommand.DescribeType command) {
            return new PlainCommand.DescribeType(
                    command.session(), view.type(command.typeId()).id());
        }

        @Override
        public PlainCommand takeCensus(PlainCommand.TakeCensus command) {
            throw notDone(command);
        }
    }
}
