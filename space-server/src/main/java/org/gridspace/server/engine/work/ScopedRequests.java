package org.gridspace.server.engine.work;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Families;
import org.gridspace.server.engine.command.HeapCommand;
import org.gridspace.server.engine.session.OutOfScope;
import org.gridspace.server.engine.session.Session;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.Template;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * What requests a scoped session may make. Every one comes through here before it is done. What passes is the same request in the space's own
 * numbers, with leases cut; the rest is {@link OutOfScope}. See {@link ScopeView} for what is translated.
 */
final class ScopedRequests
        implements Families.Entries<ScopeView, Command.OfSession>,
                Families.Leases<ScopeView, Command.OfSession>,
                Families.Grants<ScopeView, Command.OfSession>,
                Families.Transactions<ScopeView, Command.OfSession>,
                Families.Locks<ScopeView, Command.OfSession>,
                Families.Heaps<ScopeView, Command.OfSession>,
                Families.Sessions<ScopeView, Command.OfSession>,
                Families.Guards<ScopeView, Command.OfSession> {
    @Override
    public Command.OfSession write(Command.Write request, ScopeView view) {
        long transaction = view.transaction(request.transaction());
        List<NewEntry> entries = view.entries(List.of(request.entry()));
        return new Command.Write(request.origin(), transaction, entries.get(0));
    }

    @Override
    public Command.OfSession writeBatch(Command.WriteBatch request, ScopeView view) {
        long transaction = view.transaction(request.transaction());
        return new Command.WriteBatch(request.origin(), transaction, view.entries(request.entries()));
    }

    @Override
    public Command.OfSession match(Command.Match request, ScopeView view) {
        if (request.holdMillis() != 0) {
            throw new OutOfScope(Refusal.OUT_OF_SCOPE, "a scoped session holds nothing");
        }
        requireRoomToWait(request, view.session());
        return new Command.Match(
                request.origin(),
                request.kind(),
                view.transaction(request.transaction()),
                view.template(request.template()),
                request.timeoutMillis(),
                0);
    }

    @Override
    public Command.OfSession takeBatch(Command.TakeBatch request, ScopeView view) {
        if (request.templates().size() > ScopeGate.MOST_TEMPLATES) {
            throw new OutOfScope(Refusal.LIMIT, "too many templates for a scoped session");
        }
        requireRoomToWait(request, view.session());
        long transaction = view.transaction(request.transaction());
        var templates = new ArrayList<Template>(request.templates().size());
        boolean byRange = false;
        for (Template template : request.templates()) {
            templates.add(view.template(template));
            byRange |= hasRange(template);
        }
        long most = byRange ? Math.min(ScopeGate.MOST_BY_RANGE, request.maxEntries()) : request.maxEntries();
        return new Command.TakeBatch(request.origin(), transaction, templates, request.timeoutMillis(), most);
    }

    @Override
    public Command.OfSession renewLease(Command.RenewLease request, ScopeView view) {
        long id = view.leaseOf(request.kind(), request.id());
        return new Command.RenewLease(
                request.origin(), request.kind(), id, view.scope().cut(request.leaseMillis()));
    }

    @Override
    public Command.OfSession cancelLease(Command.CancelLease request, ScopeView view) {
        long id = view.leaseOf(request.kind(), request.id());
        return new Command.CancelLease(request.origin(), request.kind(), id);
    }

    @Override
    public Command.OfSession openContents(Command.OpenContents request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession readContents(Command.ReadContents request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession register(Command.Register request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession deliverDirectly(Command.DeliverDirectly request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession inheritRegistrations(Command.InheritRegistrations request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession begin(Command.Begin request, ScopeView view) {
        if (request.transaction() != 0) {
            throw new OutOfScope(Refusal.OUT_OF_SCOPE, "a scoped session has no shared transactions");
        }
        if (view.session().transactions().size() >= ScopeGate.MOST_TRANSACTIONS) {
            throw new OutOfScope(Refusal.LIMIT, "too many transactions of one session");
        }
        return request;
    }

    @Override
    public Command.OfSession commit(Command.Commit request, ScopeView view) {
        long transaction = view.existing(request.transaction());
        return new Command.Commit(request.origin(), transaction, view.entries(request.lastWrites()));
    }

    @Override
    public Command.OfSession abort(Command.Abort request, ScopeView view) {
        return new Command.Abort(request.origin(), view.existing(request.transaction()));
    }

    @Override
    public Command.OfSession enlist(Command.Enlist request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession join(Command.Join request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession getState(Command.GetState request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession settle(Command.Settle request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession acquireLock(Command.AcquireLock request, ScopeView view) {
        requireRoomToWait(request, view.session()); // the name means a lock of the scope: see Locks.of
        return request;
    }

    @Override
    public Command.OfSession releaseLock(Command.ReleaseLock request, ScopeView view) {
        return request;
    }

    @Override
    public Command.OfSession awaitSignal(Command.AwaitSignal request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession signal(Command.Signal request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    /** Who knows a heap's number may use it; but no task keeps one alive, or ends it. */
    @Override
    public Command.OfSession sync(HeapCommand.Sync request, ScopeView view) {
        requireRoomToWait(request, view.session());
        HeapStep step = request.step();
        if (step.then() instanceof HeapStep.End) {
            throw ScopeGate.notDone(request);
        }
        return new HeapCommand.Sync(
                request.origin(),
                new HeapStep(
                        step.heap(),
                        0,
                        step.epoch(),
                        step.held(),
                        step.changes(),
                        step.signals(),
                        step.releases(),
                        step.then(),
                        step.wanted(),
                        step.holder()));
    }

    @Override
    public Command.OfSession readHeap(HeapCommand.ReadHeap request, ScopeView view) {
        return request;
    }

    @Override
    public Command.OfSession findHeap(HeapCommand.FindHeap request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession openScope(Command.OpenScope request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    @Override
    public Command.OfSession withdraw(Command.Withdraw request, ScopeView view) {
        return request;
    }

    @Override
    public Command.OfSession guarded(Command.Guarded request, ScopeView view) {
        throw ScopeGate.notDone(request);
    }

    private static boolean hasRange(Template template) {
        for (Condition condition : template.conditions()) {
            if (condition.comparison() != Comparison.NOT_EQUAL) {
                return true;
            }
        }
        return false;
    }

    private static void requireRoomToWait(Command.Waiting request, Session session) {
        if (request.timeoutMillis() > 0
                && session.waits().size() + session.lockWaits().size() >= ScopeGate.MOST_WAITS) {
            throw new OutOfScope(Refusal.LIMIT, "too many blocked requests of one session");
        }
    }
}
