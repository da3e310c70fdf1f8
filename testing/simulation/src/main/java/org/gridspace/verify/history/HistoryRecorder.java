package org.gridspace.verify.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records client operations in a {@link History} as they happen. Thread-safe: if one call completes before another
 * starts, the first call gets the earlier {@link HistoryTime}.
 */
public final class HistoryRecorder {
    private final LongSupplier millis;
    private final List<PendingOperation> operations = new ArrayList<>();
    private final Map<Long, BrokenSession> brokenSessions = new HashMap<>();
    private final Map<Long, Long> acknowledgedUpTo = new HashMap<>();
    private final Map<Long, ScopedSessionInfo> scopes = new HashMap<>();
    private final List<AllowedDataLoss> dataLosses = new ArrayList<>();
    private final List<EventDelivery> deliveries = new ArrayList<>();
    private final List<HistoryNote> notes = new ArrayList<>();
    private long order;
    private long earlyMillis;
    private long lateMillis;
    private long quietMillis;

    /** An operation that may not have a result yet. */
    private static final class PendingOperation {
        final int client;
        final long session;
        final RecordedRequest action;
        final HistoryTime invoked;
        HistoryTime responded = HistoryTime.NEVER;

        @Nullable
        OperationResult result;

        PendingOperation(int client, long session, RecordedRequest action, HistoryTime invoked) {
            this.client = client;
            this.session = session;
            this.action = action;
            this.invoked = invoked;
        }
    }

    /** Creates an empty recorder that reads the time, in milliseconds, from the given clock. */
    public HistoryRecorder(LongSupplier millis) {
        this.millis = millis;
    }

    /** Allocates and returns the next moment. */
    public synchronized HistoryTime now() {
        return new HistoryTime(order++, millis.getAsLong());
    }

    /** Records the invocation of an operation and returns the operation's number. */
    public synchronized int invoked(int client, long session, RecordedRequest action) {
        operations.add(new PendingOperation(client, session, action, now()));
        return operations.size() - 1;
    }

    /** Records the result of an operation. */
    public synchronized void responded(int operation, OperationResult result) {
        PendingOperation open = operations.get(operation);
        if (open.result != null) {
            throw new IllegalStateException("operation " + operation + " has two results");
        }
        open.result = result;
        if (!(result instanceof OperationResult.Unknown)) {
            open.responded = now();
        }
    }

    /** Records that a session was not closed gracefully. */
    public synchronized void broken(BrokenSession end) {
        brokenSessions.put(end.session(), end);
    }

    /**
     * Records that the space has had time to receive the acknowledgements of all replies that a session got before the
     * given moment.
     */
    public synchronized void acknowledgedUpTo(long session, HistoryTime until) {
        acknowledgedUpTo.put(session, until.order());
    }

    /** Records that a session is a scoped session. */
    public synchronized void scoped(ScopedSessionInfo scope) {
        scopes.put(scope.session(), scope);
    }

    /** Records that the operations acknowledged since the given moment were lost. */
    public synchronized void crashed(HistoryTime since) {
        dataLosses.add(new AllowedDataLoss(since, now()));
    }

    /** Records the delivery of an event to a client's listener. */
    public synchronized void delivered(int client, long registration, long sequence, long item, boolean visibility) {
        var delivery = new EventDelivery(now(), registration, sequence, item, visibility);
        deliveries.add(delivery);
        notes.add(new HistoryNote(
                delivery.at(),
                "client " + client + " receives event " + sequence + " of r" + registration
                        + (item == 0 ? "" : ": #" + item + (visibility ? "" : " is available"))));
    }

    /** Records a note for people who read the history. */
    public synchronized void note(String text) {
        notes.add(new HistoryNote(now(), text));
    }

    /** Increases the amount by which the space's clock may be ahead. */
    public synchronized void allowClockAhead(long moreMillis) {
        earlyMillis += moreMillis;
    }

    /** Increases the amount by which the space's clock may be behind. */
    public synchronized void allowClockBehind(long moreMillis) {
        lateMillis += moreMillis;
    }

    /** Records that no fault delays the expiry of leases from now on. */
    public synchronized void markQuiet() {
        quietMillis = millis.getAsLong();
    }

    /** Returns the history so far. Operations without a result have an unknown outcome. */
    public synchronized History history() {
        var all = new ArrayList<Operation>(operations.size());
        for (int i = 0; i < operations.size(); i++) {
            PendingOperation one = operations.get(i);
            OperationResult result = one.result == null
                    ? new OperationResult.Unknown("no reply before the end of the history")
                    : one.result;
            all.add(new Operation(i, one.client, one.session, one.action, one.invoked, one.responded, result));
        }
        return new History(
                all,
                brokenSessions,
                acknowledgedUpTo,
                scopes,
                dataLosses,
                deliveries,
                notes,
                earlyMillis,
                lateMillis,
                quietMillis);
    }
}
