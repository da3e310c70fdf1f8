package org.gridspace.server.engine.work;

import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.OutOfScopeException;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Operation;
import org.gridspace.wire.OperationHandlers;

/**
 * Checks every command of a scoped session (the restricted session of a task) and translates the command's IDs before
 * the command is applied. The checks use the visitor pattern, so a new type of command causes a compile error until it
 * is explicitly allowed or refused here.
 */
public final class ScopedCommandFilter {
    /** Maximum number of transactions of one scoped session. */
    public static final int MAX_TRANSACTIONS = 64;
    /** Maximum number of blocked requests of one scoped session. */
    public static final int MAX_WAITS = 256;
    /** Maximum number of templates in one request. Each template may require a scan of all entries in the scope. */
    public static final int MAX_TEMPLATES = 16;
    /**
     * Maximum number of entries in a batch take with range conditions. A scope has no range index, so each entry
     * requires a scan of all entries in the scope.
     */
    public static final int MAX_RANGE_BATCH_ENTRIES = 4;

    private final ScopeManager scopes;
    private final EntryStore store;
    private final RequestValidator validator;
    private final ApplyContext context;
    private final OperationHandlers<ScopeAccessChecker, Operation> requests;

    public ScopedCommandFilter(SpaceState state) {
        scopes = state.scopes();
        store = state.store();
        validator = state.validator();
        context = state.context();
        requests = new OperationHandlers<>(new ScopedRequestFilter());
    }

    /** Creates the access checker for one command of a scoped session. */
    public ScopeAccessChecker view(SessionState session, SessionScope scope) {
        return new ScopeAccessChecker(session, scope, store, validator, context);
    }

    /**
     * Returns the request in the form in which it is to be applied.
     *
     * @throws OutOfScopeException if the request is not allowed
     */
    public Operation filter(Operation request, ScopeAccessChecker view) {
        return request.accept(requests, view);
    }

    /**
     * Returns the command in the form in which it is to be applied.
     *
     * @throws OutOfScopeException if the command is not allowed
     */
    public IdempotentCommand filter(IdempotentCommand command, ScopeAccessChecker view) {
        return command.accept(new PlainCommands(scopes, view));
    }

    static OutOfScopeException notAllowed(Record command) {
        return new OutOfScopeException(
                Refusal.OUT_OF_SCOPE,
                "tasks are not allowed to send this kind of request: "
                        + command.getClass().getSimpleName());
    }

    private record PlainCommands(ScopeManager scopes, ScopeAccessChecker view)
            implements IdempotentCommand.Visitor<IdempotentCommand> {
        @Override
        public IdempotentCommand detachSession(IdempotentCommand.DetachSession command) {
            return command;
        }

        @Override
        public IdempotentCommand renewSession(IdempotentCommand.RenewSession command) {
            return command;
        }

        @Override
        public IdempotentCommand closeSession(IdempotentCommand.CloseSession command) {
            return command;
        }

        @Override
        public IdempotentCommand abandonSession(IdempotentCommand.AbandonSession command) {
            return command;
        }

        @Override
        public IdempotentCommand cutShort(IdempotentCommand.CutShort command) {
            throw notAllowed(command);
        }

        @Override
        public IdempotentCommand acknowledge(IdempotentCommand.Acknowledge command) {
            return command;
        }

        @Override
        public IdempotentCommand acknowledgeEvents(IdempotentCommand.AcknowledgeEvents command) {
            throw notAllowed(command);
        }

        @Override
        public IdempotentCommand defineType(IdempotentCommand.DefineType command) {
            scopes.admit(command.type(), view.scope());
            return command;
        }

        @Override
        public IdempotentCommand describeType(IdempotentCommand.DescribeType command) {
            return new IdempotentCommand.DescribeType(
                    command.session(), view.type(command.typeId()).id());
        }

        @Override
        public IdempotentCommand takeCensus(IdempotentCommand.TakeCensus command) {
            throw notAllowed(command);
        }
    }
}
