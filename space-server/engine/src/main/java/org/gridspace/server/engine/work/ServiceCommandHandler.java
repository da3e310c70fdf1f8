package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.SessionTable;

/**
 * Handles the commands that the space service itself submits, such as opening a session, starting a leader term or
 * advancing the time.
 */
public final class ServiceCommandHandler implements ServiceCommand.Visitor<Outcome> {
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
    public Outcome openSession(ServiceCommand.OpenSession command) {
        if (command.leaseMillis() <= 0) {
            return badLease();
        }
        Session known = sessions.get(command.id());
        if (known != null) {
            return attach(known);
        }
        Session session = sessions.open(command.id(), command.leaseMillis(), context.nowMillis());
        return session == null ? Outcome.Refused.TOO_MANY_SESSIONS : opened(session);
    }

    @Override
    public Outcome attachSession(ServiceCommand.AttachSession command) {
        Session session = sessions.get(command.id());
        if (session == null) {
            return Outcome.Refused.SESSION_ENDED;
        }
        session.events().acknowledge(command.eventsArrived());
        return attach(session);
    }

    private Outcome attach(Session session) {
        session.renew(context.nowMillis());
        session.attach();
        session.waits().values().forEach(waits::unlist);
        locks.onAttachmentChanged(session);
        session.events().forEach(context::emitEvent);
        return opened(session);
    }

    private static Outcome opened(Session session) {
        return new Outcome.SessionOpened(session.number(), session.attachment(), session.leaseMillis());
    }

    @Override
    public Outcome adopted(ServiceCommand.Adopted command) {
        return registrations.adopted(command, sessions);
    }

    /** Does nothing, because the term has already been started before deadlines were processed; see {@link LeaderTermHandler}. */
    @Override
    public Outcome beginTerm(ServiceCommand.BeginTerm command) {
        return new Outcome.Done();
    }

    @Override
    public Outcome raiseLevel(ServiceCommand.RaiseLevel command) {
        state.store().groups().dropIndexes(false); // the groups depend on the level
        termHandler.raiseLevel(command.level());
        return new Outcome.Done();
    }

    @Override
    public Outcome setAccess(ServiceCommand.SetAccess command) {
        state.access(command.text());
        return new Outcome.Done();
    }

    @Override
    public Outcome nameClient(ServiceCommand.NameClient command) {
        if (sessions.get(command.client()) != null) {
            state.history().name(command.client(), command.name());
        }
        return new Outcome.Done();
    }

    /** Does nothing, because the clock has already been set before deadlines were processed. */
    @Override
    public Outcome setClock(ServiceCommand.SetClock command) {
        return new Outcome.Done();
    }

    @Override
    public Outcome removeLost(ServiceCommand.RemoveLost command) {
        if (context.level() >= FeatureLevel.VALUES_ON_DISK) {
            new LostEntries(state, new LongOpenHashSet(command.entryIds())).remove();
        }
        return new Outcome.Done();
    }

    @Override
    public Outcome extendIndex(ServiceCommand.ExtendIndex command) {
        CompiledTemplate pattern = state.validator().patternOf(command);
        if (pattern != null) {
            state.store().groups().extend(pattern, command.groupField(), command.groupLimit());
        }
        return new Outcome.Done();
    }

    /** Does nothing, because deadlines have already been processed before this command is dispatched. */
    @Override
    public Outcome tick(ServiceCommand.Tick command) {
        return new Outcome.Done();
    }

    @Override
    public Outcome outside(TwoPhaseCommitCommand command) {
        return command.accept(outside);
    }
}
