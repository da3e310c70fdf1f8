package org.gridspace.verify.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history down while it happens. Thread-safe: what one thread has recorded before another one records something has the earlier
 * moment.
 */
public final class Recorder {
    private final LongSupplier millis;
    private final List<Open> operations = new ArrayList<>();
    private final Map<Long, SessionEnd> brokenSessions = new HashMap<>();
    private final Map<Long, Long> heard = new HashMap<>();
    private final Map<Long, Scope> scopes = new HashMap<>();
    private final List<Crash> crashes = new ArrayList<>();
    private final List<Telling> tellings = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private long order;
    private long earlyMillis;
    private long lateMillis;
    private long quietMillis;

    /** An operation that may not have ended. */
    private static final class Open {
        final int client;
        final long session;
        final Action action;
        final Moment invoked;
        Moment responded = Moment.NEVER;

        @Nullable
        Result result;

        Open(int client, long session, Action action, Moment invoked) {
            this.client = client;
            this.session = session;
            this.action = action;
            this.invoked = invoked;
        }
    }

    /** An empty history whose clock is this one, in milliseconds. */
    public Recorder(LongSupplier millis) {
        this.millis = millis;
    }

    /** The next moment. */
    public synchronized Moment now() {
        return new Moment(order++, millis.getAsLong());
    }

    /** A client asks. The result stands for the operation. */
    public synchronized int invoked(int client, long session, Action action) {
        operations.add(new Open(client, session, action, now()));
        return operations.size() - 1;
    }

    /** The client knows what came of it. */
    public synchronized void responded(int operation, Result result) {
        Open open = operations.get(operation);
        if (open.result != null) {
            throw new IllegalStateException("operation " + operation + " has two results");
        }
        open.result = result;
        if (!(result instanceof Result.Unknown)) {
            open.responded = now();
        }
    }

    /** A session ended otherwise than in good order. */
    public synchronized void broken(SessionEnd end) {
        brokenSessions.put(end.session(), end);
    }

    /** The space has had the time to hear what arrived in a session until then. */
    public synchronized void heard(long session, Moment until) {
        heard.put(session, until.order());
    }

    /** A session is a scoped one. */
    public synchronized void scoped(Scope scope) {
        scopes.put(scope.session(), scope);
    }

    /** What was acknowledged since then is lost. */
    public synchronized void crashed(Moment since) {
        crashes.add(new Crash(since, now()));
    }

    /** A listener of that client's is told of an event. */
    public synchronized void told(int client, long registration, long sequence, long item, boolean visibility) {
        var telling = new Telling(now(), registration, sequence, item, visibility);
        tellings.add(telling);
        notes.add(new Note(
                telling.at(),
                "client " + client + " hears event " + sequence + " of r" + registration
                        + (item == 0 ? "" : ": #" + item + (visibility ? "" : " is available"))));
    }

    /** Something happened. */
    public synchronized void note(String text) {
        notes.add(new Note(now(), text));
    }

    /** The space's clock may be this much more ahead. */
    public synchronized void ahead(long moreMillis) {
        earlyMillis += moreMillis;
    }

    /** The space's clock may be this much more behind. */
    public synchronized void behind(long moreMillis) {
        lateMillis += moreMillis;
    }

    /** From now on nothing puts off the end of what is due. */
    public synchronized void quiet() {
        quietMillis = millis.getAsLong();
    }

    /** Everything so far; what has no result is unknown. */
    public synchronized History history() {
        var all = new ArrayList<Operation>(operations.size());
        for (int i = 0; i < operations.size(); i++) {
            Open one = operations.get(i);
            Result result = one.result == null ? new Result.Unknown("no answer until the end") : one.result;
            all.add(new Operation(i, one.client, one.session, one.action, one.invoked, one.responded, result));
        }
        return new History(
                all, brokenSessions, heard, scopes, crashes, tellings, notes, earlyMillis, lateMillis, quietMillis);
    }
}
