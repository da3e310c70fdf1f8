package org.gridspace.server.engine;

import java.util.List;
import java.util.function.ToIntFunction;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.Checks;
import org.gridspace.server.engine.entries.Contents;
import org.gridspace.server.engine.session.Grants;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Sessions;
import org.gridspace.server.engine.session.SharedHeap;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.Transactions;
import org.gridspace.server.engine.work.Heaps;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.Template;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;

/**
 * How much a space keeps, and whether a request would add to that: for who decides, before a request is logged, whether there is room for it. Changes
 * nothing.
 */
public final class Occupancy {
    private final Contents contents;
    private final Sessions sessions;
    private final Transactions transactions;
    private final Checks checks;
    private final Heaps heaps;
    private final Grants<Registration> registrations;

    /** That of a space. */
    public Occupancy(SpaceEngine engine) {
        SpaceState state = engine.state();
        contents = state.contents();
        sessions = state.sessions();
        transactions = state.transactions();
        checks = state.checks();
        heaps = state.heaps();
        registrations = state.registrations().grants();
    }

    /** How many entries there are, with those that transactions hold back. */
    public int entries() {
        return contents.table().size();
    }

    /** How many bytes their fields have. */
    public long fieldBytes() {
        return contents.table().fieldBytes();
    }

    /** How many entries are counted to a {@linkplain SessionId#party() party}. Here and below, party 0 is everybody. */
    public long entries(long party) {
        return party == 0 ? entries() : contents.table().parties().entries(party);
    }

    /** How many bytes their fields have. */
    public long fieldBytes(long party) {
        return party == 0 ? fieldBytes() : contents.table().parties().bytes(party);
    }

    /** How many registrations a party has. */
    public long registrations(long party) {
        return party == 0 ? registrations.size() : registrations.ofParty(party);
    }

    /** How many of its requests wait for entries or locks. Looks at all sessions. */
    public long blocked(long party) {
        return sum(
                party, session -> session.waits().size() + session.lockWaits().size());
    }

    /** How many sessions it has. Looks at all. */
    public long sessions(long party) {
        return sum(party, session -> 1);
    }

    private long sum(long party, ToIntFunction<Session> count) {
        long sum = 0;
        for (Session session : sessions.all()) {
            sum += party == 0 || session.id().party() == party ? count.applyAsInt(session) : 0;
        }
        return sum;
    }

    /** Whether there is a session of that name. */
    public boolean isOpen(SessionId id) {
        return sessions.get(id) != null;
    }

    /** How much memory the indexes take that queries have had made, in bytes. Looks at all types. */
    public long indexBytes() {
        return contents.indexBytes();
    }

    /** As how many bytes the shared objects of all heaps count. */
    public long heapBytes() {
        return heaps.weight();
    }

    /** Whether a request has been made before, and is answered without being done again. */
    public boolean isKnown(Command.Origin request) {
        Session session = sessions.get(request.session());
        return isDone(request) || session != null && session.waitsFor(request.sequence());
    }

    /** Whether a request has been done: repeated, it's answered and not done again. */
    public boolean isDone(Command.Origin request) {
        Session session = sessions.get(request.session());
        return session != null
                && (session.isFinished(request.sequence()) || session.receipt(request.sequence()) != null);
    }

    /** Whether a transaction that the session may use has taken something. */
    public boolean hasTaken(long sessionNumber, long transaction) {
        Session session = sessions.get(sessionNumber);
        Transaction found = session == null ? null : transactions.get(session, transaction);
        return found != null && !found.taken().isEmpty();
    }

    /** Whether a take or read is answered at once, and nothing is kept of it: there is a match that everybody may have. */
    public boolean finds(Operation request) {
        if (request instanceof Request.Match match) {
            return finds(List.of(match.template()), match.kind().takes());
        }
        return request instanceof Request.TakeBatch take && finds(take.templates(), true);
    }

    /** Whether a step in a heap leaves that no larger, and hasn't to wait, or finds a heap that is there; for news each session may wait once in each heap, or it wouldn't hear who wants what it has. */
    public boolean isDoneInPlace(Command.OfSession command) {
        Operation request = command.request();
        if (request instanceof HeapRequest.FindHeap find) {
            return heaps.named(find.name()) != null;
        }
        SharedHeap heap =
                request instanceof HeapRequest.Sync sync ? heaps.get(sync.step().heap()) : null;
        if (heap == null) {
            return false;
        }
        HeapStep step = ((HeapRequest.Sync) request).step();
        return hasNotToWait(heap, step.then(), command.session())
                && (step.changes().isEmpty() || heap.nodes().growth(step.changes()) <= 0);
    }

    private static boolean hasNotToWait(SharedHeap heap, HeapStep.Wait then, long session) {
        if (then instanceof HeapStep.Enter enter) {
            NamedLock monitor = heap.monitor(enter.node());
            return enter.timeoutMillis() == 0
                    || monitor == null
                    || monitor.isFree() && monitor.line().firstWanted() == null;
        }
        return !(then instanceof HeapStep.Watch) || heap.watchersOf(session) == null;
    }

    private boolean finds(List<Template> templates, boolean takes) {
        return checks.refusalOfTemplates(templates) != null
                || checks.patterns(templates).stream().anyMatch(pattern -> contents.find(pattern, takes, null) >= 0);
    }
}
