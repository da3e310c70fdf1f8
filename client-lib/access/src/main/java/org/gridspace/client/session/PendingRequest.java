package org.gridspace.client.session;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.gridspace.failure.SessionLost;
import org.gridspace.vocabulary.Moment;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;

/** A request that has no outcome yet. Guarded by its session's lock. */
final class PendingRequest {
    final Request request;
    final ReplySink sink;
    final long bytes;
    private final long createdNanos;
    /** On how many connections it was sent. */
    int transmissions;
    /** The last acknowledgement that was sent before it. */
    long acknowledgement;
    /** The wall clock when it was last sent. */
    long sentAtMillis;
    /** The monotonic clock when it was last sent. */
    long sentNanos;
    /** Whether its outcome is here, though perhaps not the types of the entries in it. It's not asked again: a space that has forgotten the answer would take another entry. */
    boolean hasOutcome;
    /** Whether its sink is getting the outcome. */
    boolean delivered;
    /** Whether nobody has its outcome, nor ever will. */
    boolean nobodys;
    /** Whether its withdrawal was asked for. */
    boolean withdrawn;

    /** Whether the space refused it because the session had ended before it was ever done. */
    boolean sessionHadEnded;

    PendingRequest(Request request, ReplySink sink, long bytes, long nowNanos) {
        this.createdNanos = nowNanos;
        this.request = request;
        this.sink = sink;
        this.bytes = bytes;
    }

    /** Whether each new connection sends it again. */
    boolean isRepeated() {
        return !hasOutcome && !delivered;
    }

    /** Whether it may wait for an entry, a lock, or something about shared objects. */
    boolean mayWait() {
        return request.asked() instanceof Operation.Waiting waiting && waiting.mayWait();
    }

    boolean actsBeforeItWaits() {
        return request.asked() instanceof Operation.Waiting waiting && waiting.actsBeforeItWaits();
    }

    boolean outlivesWithdrawal() {
        return request.asked() instanceof Operation.Waiting waiting && waiting.outlivesWithdrawal();
    }

    boolean isHold() {
        return request.asked() instanceof Operation.Holding;
    }

    boolean isTake() {
        return request.asked().takesForGood();
    }

    /**
     * From when on the session's lease has surely counted anew, now that this is answered. A space answers plain reads without noting that
     * their client lives: it does so when a quarter of the lease is over.
     */
    Moment renewed(long leaseNanos) {
        boolean isNoted =
                !(request instanceof Request.Match match) || match.kind().takes() || match.transaction() != 0;
        var sent = new Moment(sentNanos, sentAtMillis);
        return isNoted ? sent : sent.minus(leaseNanos / 4);
    }

    /** The request as it is repeated: one that waits has done so for some of its time already. */
    Request again(long nowNanos) {
        if (!(request.asked() instanceof Operation.Waiting waiting)) {
            return request;
        }
        Request rest = waiting.after(TimeUnit.NANOSECONDS.toMillis(nowNanos - createdNanos));
        return request instanceof Request.Guarded guarded ? new Request.Guarded(guarded.guards(), rest) : rest;
    }

    /**
     * It was sent, and the session is over.
     *
     * @param returned what may be back in the space since, in words
     */
    SessionLost lost(Endpoint space, Exception reason, List<String> returned) {
        var message = new StringBuilder("lost the session with ")
                .append(space)
                .append(" (")
                .append(reason.getMessage())
                .append("); the outcome of ")
                .append(this)
                .append(" is unknown");
        if (!returned.isEmpty()) {
            message.append("; taken before and possibly back in the space: ").append(String.join(", ", returned));
        }
        return new SessionLost(message.toString(), reason);
    }

    /** What it is, for messages: nothing of an entry's content. */
    @Override
    public String toString() {
        Request asked = request.asked();
        String kind = asked instanceof Request.Match match
                ? match.kind().name().toLowerCase(Locale.ROOT)
                : asked.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        return kind + " (request " + request.sequence() + ")";
    }
}
