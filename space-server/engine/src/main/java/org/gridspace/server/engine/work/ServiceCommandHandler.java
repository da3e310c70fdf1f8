package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;

/**
 * Handles the commands that the space service itself submits, such as opening a session, starting a leader term or
 * advancing the time.
 */
public final class ServiceCommandHandler implements ServiceCommand.Visitor<CommandOutcome> {
    private final SessionTable sessions;
    private final BlockedRequestTable waits;
    private final LockTable locks;
    private final EventRegistrationManager registrations;
    private final TwoPhaseCommitDispatcher outside;
    private final LeaderTermHandler termHandler;
    private final ApplyContext context;
    private final SpaceState state;

    public ServiceCommandHandler(SpaceState state, LeaderTermHandler termHandler) {
        sessions = state.sessions();
        waits = state.waits();
        locks = state.locks();
        registrations = state.registrations();
        outside = new TwoPhaseCommitDispatcher(state.transactionHandler());
        this.termHandler = termHandler;
        context = state.context();
        this.state = state;
    }

    @Override
    public CommandOutcome openSession(ServiceCommand.OpenSession command) {
        if (command.leaseMillis() <= 0) {
            return badLease();
        }
        SessionState known = sessions.get(command.id());
        if (known != null) {
            return attach(known);
        }
        SessionState session = sessions.open(command.id(), command.leaseMillis(), context.nowMillis());
        return session == null ? CommandOutcome.Refused.TOO_MANY_SESSIONS : opened(session);
    }

    @Override
    public CommandOutcome attachSession(ServiceCommand.AttachSession command) {
        SessionState session = sessions.get(command.id());
        if (session == null) {
            return CommandOutcome.Refused.SESSION_ENDED;
        }
        session.events().acknowledge(command.eventsArrived());
        return attach(session);
    }

    private CommandOutcome attach(SessionState session) {
        session.renew(context.nowMillis());
        session.attach();
        session.waits().values().forEach(waits::unlist);
        locks.onAttachmentChanged(session);
        session.events().forEach(context::emitEvent);
        return opened(session);
    }

    private static CommandOutcome opened(SessionState session) {
        return new CommandOutcome.SessionOpened(session.number(), session.attachment(), session.leaseMillis());
    }

    @Override
    public CommandOutcome adopted(ServiceCommand.Adopted command) {
        return registrations.adopted(command, sessions);
    }

    /** Does nothing, because the term has already been started before deadlines were processed; see {@link LeaderTermHandler}. */
    @Override
    public CommandOutcome beginTerm(ServiceCommand.BeginTerm command) {
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome raiseLevel(ServiceCommand.RaiseLevel command) {
        state.store().groups().dropIndexes(false); // the groups depend on the level
        termHandler.raiseLevel(command.level());
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome setAccess(ServiceCommand.SetAccess command) {
        state.access(command.text());
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome nameClient(ServiceCommand.NameClient command) {
        if (sessions.get(command.client()) != null) {
            state.history().name(command.client(), command.name());
        }
        return new CommandOutcome.Done();
    }

    /** Does nothing, because the clock has already been set before deadlines were processed. */
    @Override
    public CommandOutcome setClock(ServiceCommand.SetClock command) {
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome removeLost(ServiceCommand.RemoveLost command) {
        if (context.level() >= FeatureLevel.VALUES_ON_DISK) {
            new LostEntries(state, new LongOpenHashSet(command.entryIds())).remove();
        }
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome extendIndex(ServiceCommand.ExtendIndex command) {
        CompiledTemplate pattern = state.validator().patternOf(command);
        if (pattern != null) {
            state.store().groups().extend(pattern, command.groupField(), command.groupLimit());
        }
        return new CommandOutcome.Done();
    }

    /** Does nothing, because deadlines have already been processed before this command is dispatched. */
    @Override
    public CommandOutcome tick(ServiceCommand.Tick command) {
        return new CommandOutcome.Done();
    }

    @Override
    public CommandOutcome outside(TwoPhaseCommitCommand command) {
        return command.accept(outside);
    }
}
