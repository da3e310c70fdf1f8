package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownType;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;

/**
 * Handles the commands that detach, renew and close sessions, acknowledge or withdraw requests, open scoped sessions,
 * and define or describe entry types.
 */
public final class SessionCommandHandler
        implements IdempotentCommand.Visitor<CommandOutcome>, OperationHandlers.Sessions<SessionState, CommandOutcome> {
    private final SessionTable sessions;
    private final ScopeManager scopes;
    private final EntryMatcher matcher;
    private final LockTable locks;
    private final TerminationHandler terminations;
    private final UnconfirmedTakeManager takes;
    private final LeaderTermHandler termHandler;
    private final TypeTree types;
    private final EntryStore store;
    private final ApplyContext context;
    private final BlockedRequestTable waits;
    private final TransactionTable transactions;
    private final TransactionRequestHandler transactionHandler;

    public SessionCommandHandler(SpaceState state, LeaderTermHandler termHandler) {
        sessions = state.sessions();
        scopes = state.scopes();
        matcher = state.matcher();
        locks = state.locks();
        terminations = state.terminations();
        takes = state.takes();
        this.termHandler = termHandler;
        types = state.types();
        store = state.store();
        context = state.context();
        waits = state.waits();
        transactions = state.transactions();
        transactionHandler = state.transactionHandler();
    }

    @Override
    public CommandOutcome detachSession(IdempotentCommand.DetachSession command) {
        return with(command, session -> termHandler.detach(session, command.attachment()));
    }

    @Override
    public CommandOutcome renewSession(IdempotentCommand.RenewSession command) {
        return with(command, session -> session.renew(context.nowMillis()));
    }

    /**
     * Closes a session gracefully, which makes its unacknowledged takes final. For a scoped session, unacknowledged
     * takes are returned to the space instead.
     */
    @Override
    public CommandOutcome closeSession(IdempotentCommand.CloseSession command) {
        return with(command, session -> terminations.endSession(session, session.scope() != null));
    }

    @Override
    public CommandOutcome abandonSession(IdempotentCommand.AbandonSession command) {
        return with(command, session -> terminations.endSession(session, true));
    }

    @Override
    public CommandOutcome cutShort(IdempotentCommand.CutShort command) {
        BlockedRequest wait = command.waits() ? waits.get(command.number()) : null;
        Transaction transaction = command.waits() ? null : transactions.get(command.number());
        if (wait != null) {
            matcher.endWithoutEntry(wait, new CommandOutcome.NothingFound());
        } else if (transaction != null) {
            terminations.failClaim(transaction, "an administrator has aborted its claim");
            transactionHandler.fence(transaction);
        } else {
            return refused(Refusal.BAD_REQUEST, "the blocked request or transaction has already ended");
        }
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome acknowledge(IdempotentCommand.Acknowledge command) {
        return with(command, session -> takes.acknowledge(session, command.floor(), command.above()));
    }

    @Override
    public CommandOutcome acknowledgeEvents(IdempotentCommand.AcknowledgeEvents command) {
        return with(command, session -> session.events().acknowledge(command.upTo()));
    }

    @Override
    public CommandOutcome defineType(IdempotentCommand.DefineType command) {
        String excess = context.level() < FeatureLevel.LIMITED_VERSIONS ? null : types.excessVersion(command.type());
        if (excess != null) {
            return refused(Refusal.LIMIT, excess);
        }
        TypeNode node = types.define(command.type());
        return node == null ? CommandOutcome.Refused.TOO_MANY_TYPES : new CommandOutcome.TypeDefined(node.id());
    }

    @Override
    public CommandOutcome describeType(IdempotentCommand.DescribeType command) {
        TypeNode node = types.node(command.typeId());
        return node == null ? unknownType() : new CommandOutcome.TypeIs(node.type());
    }

    @Override
    public CommandOutcome takeCensus(IdempotentCommand.TakeCensus command) {
        var counts = new ArrayList<CommandOutcome.TypeCount>();
        for (TypeNode node : types.nodes()) {
            if (node.parent() != null) {
                counts.add(new CommandOutcome.TypeCount(
                        node.type(), store.visible().count(node)));
            }
        }
        return new CommandOutcome.Census(List.copyOf(counts));
    }

    @Override
    public CommandOutcome openScope(Request.OpenScope request, SessionState session) {
        return scopes.open(request, session, context.nowMillis());
    }

    @Override
    public CommandOutcome withdraw(Request.Withdraw request, SessionState session) {
        BlockedRequest wait = session.waits().get(request.matchSequence());
        if (wait != null) {
            matcher.endWithoutEntry(wait, new CommandOutcome.Withdrawn());
        }
        BlockedLockRequest lockWait = session.lockWaits().get(request.matchSequence());
        if (lockWait != null) {
            locks.withdraw(lockWait);
        }
        return new CommandOutcome.Done();
    }

    private CommandOutcome with(Command command, Consumer<SessionState> action) {
        SessionState session = sessions.get(command.session());
        if (session == null) {
            return CommandOutcome.Refused.SESSION_ENDED;
        }
        action.accept(session);
        return new CommandOutcome.Done();
    }
}
