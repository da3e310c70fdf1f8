package org.gridspace.client.session;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.gridspace.failure.SessionLost;
import org.gridspace.vocabulary.DualClockTime;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Holds the state of a request whose outcome has not yet been delivered. Guarded by the session's lock. */
final class PendingRequest {
    final Request request;
    final ReplySink sink;
    final long bytes;
    private final long createdNanos;
    /** The number of connections on which the request was sent. */
    int transmissions;
    /** The number of the last acknowledgement that was sent before the request. */
    long acknowledgement;
    /** The wall-clock time at which the request was last sent. */
    long sentAtMillis;
    /** The monotonic time at which the request was last sent. */
    long sentNanos;
    /**
     * Whether the reply has arrived, although the types of its entries may still be unknown. The request is then not
     * resent, because a space that has forgotten the reply would take another entry.
     */
    boolean hasOutcome;
    /** Whether the outcome is being passed to the sink, or has been. */
    boolean delivered;
    /** Whether the outcome has not reached a caller and never will. */
    boolean abandoned;
    /** The delivery that waits for {@link Session#finishKept}, or null. */
    @Nullable
    ReplyDelivery kept;

    /** Whether {@link Session#finishKept} has been called. */
    boolean isReleased;

    /** Whether the withdrawal of the request was requested. */
    boolean withdrawn;

    /** Whether the space refused the request, without ever executing it, because the session had ended. */
    boolean sessionHadEnded;

    PendingRequest(Request request, ReplySink sink, long bytes, long nowNanos) {
        this.createdNanos = nowNanos;
        this.request = request;
        this.sink = sink;
        this.bytes = bytes;
    }

    /** Returns whether the request is resent on each new connection. */
    boolean isRepeated() {
        return !hasOutcome && !delivered;
    }

    /** Returns whether the request may block in the space, waiting for an entry, a lock or a shared object. */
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
        return request.asked() instanceof Operation.Acquiring;
    }

    boolean isTake() {
        return request.asked().takesForGood();
    }

    /**
     * Returns the earliest time at which the space may have renewed the session lease, given that it has answered this
     * request. A plain read renews the lease only if a quarter of the lease has elapsed.
     */
    DualClockTime renewed(long leaseNanos) {
        boolean isNoted =
                !(request instanceof Request.Match match) || match.kind().takes() || match.transaction() != 0;
        var sent = new DualClockTime(sentNanos, sentAtMillis);
        return isNoted ? sent : sent.minus(leaseNanos / 4);
    }

    /**
     * Returns the request to resend. The timeout of a blocking request is reduced by the time that has already elapsed.
     */
    Request forResend(long nowNanos) {
        if (!(request.asked() instanceof Operation.Waiting waiting)) {
            return request;
        }
        Request rest = waiting.after(TimeUnit.NANOSECONDS.toMillis(nowNanos - createdNanos));
        return request instanceof Request.Guarded guarded ? new Request.Guarded(guarded.guards(), rest) : rest;
    }

    /**
     * Returns the exception for a request that was sent but not answered before the session ended.
     *
     * @param returned descriptions of earlier takes whose entries may have returned to the space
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
            message.append("; these entries were taken earlier and may have returned to the space: ")
                    .append(String.join(", ", returned));
        }
        return new SessionLost(message.toString(), reason);
    }

    /** Returns a description for use in messages. It never includes the contents of an entry. */
    @Override
    public String toString() {
        Request asked = request.asked();
        String kind = asked instanceof Request.Match match
                ? match.kind().name().toLowerCase(Locale.ROOT)
                : asked.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        return kind + " (request " + request.sequence() + ")";
    }
}
