package org.gridspace.client.session;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a session's unfinished requests, in sequence order, and the pending acknowledgements for its finished
 * requests. Guarded by the session's lock, except for {@link #hasUnattended} and {@link #lastRequestNanos()}.
 */
final class OutstandingRequests {
    /** Maximum number of entry bytes in flight. Further writers wait while this limit is reached. */
    private static final long MAX_BYTES_IN_FLIGHT = 16 << 20;

    private final Map<Long, PendingRequest> pending = new LinkedHashMap<>();
    private final ClientEnvironment environment;
    private final PendingAcknowledgements acknowledgements;
    private final long ackDelayNanos;
    private long lastSequence = Session.OPENING;
    private long bytesInFlight;
    /** Number of unanswered requests for which no caller is waiting. Written under the lock. */
    private volatile int unattended;

    /** The time at which a request was last sent. Written under the lock. */
    private volatile long lastRequestNanos;

    private boolean finishedRecently;
    private boolean mayHoldResources;
    /** The time at which the background thread will next check for pending acknowledgements. */
    private long nextAckCheckNanos;

    /**
     * Creates an instance without requests.
     *
     * @param acknowledgeMillis how long the acknowledgement of finished requests may be delayed
     */
    OutstandingRequests(ClientEnvironment environment, long acknowledgeMillis) {
        this.environment = environment;
        this.acknowledgements = new PendingAcknowledgements(environment);
        this.nextAckCheckNanos = environment.nanoTime();
        this.lastRequestNanos = nextAckCheckNanos;
        this.ackDelayNanos = TimeUnit.MILLISECONDS.toNanos(acknowledgeMillis);
    }

    /** Returns whether a request with the given number of entry bytes may be added now. */
    boolean hasCapacity(long bytes) {
        return bytes <= 0 || bytesInFlight <= 0 || bytesInFlight + bytes <= MAX_BYTES_IN_FLIGHT;
    }

    /** Returns whether there are unanswered requests for which no caller is waiting. May be called by any thread. */
    boolean hasUnattended() {
        return unattended > 0;
    }

    /** Returns the time at which a request was last sent. May be called by any thread. */
    long lastRequestNanos() {
        return lastRequestNanos;
    }

    /** Returns whether all requests are finished, except for those that remain open until the session ends. */
    boolean isQuiet() {
        for (PendingRequest request : pending.values()) {
            if (!request.outlivesWithdrawal()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the request with the given sequence number, or null if it is finished. */
    @Nullable
    PendingRequest get(long sequence) {
        return pending.get(sequence);
    }

    /** Returns the sequence numbers of the requests that may be blocked in the space. */
    List<Long> matches() {
        List<Long> matches = new ArrayList<>();
        pending.forEach((sequence, request) -> {
            if (request.mayWait()) {
                matches.add(sequence);
            }
        });
        return matches;
    }

    /** Returns whether an unanswered request of the given class will be resent on each new connection. */
    boolean areRepeating(Class<? extends Request> kind) {
        for (PendingRequest request : pending.values()) {
            if (kind.isInstance(request.request) && request.isRepeated()) {
                return true;
            }
        }
        return false;
    }

    // Sending

    /**
     * Adds a request and buffers it on the connection, if there is one. A request that the connection rejects is not
     * added.
     *
     * @return the sequence number of the request
     */
    long add(LongFunction<Request> request, long bytes, ReplySink sink, @Nullable Connection target) {
        long sequence = lastSequence + 1;
        long now = environment.nanoTime();
        var added = new PendingRequest(request.apply(sequence), sink, bytes, now);
        if (target != null) {
            transmit(added, target, now);
        }
        mayHoldResources |= added.isHold();
        lastSequence = sequence;
        bytesInFlight += bytes;
        pending.put(sequence, added);
        if (!sink.isAwaited()) {
            unattended = unattended + 1;
        }
        return sequence;
    }

    /** Resends all unanswered requests and all unconfirmed acknowledgements on a new connection. */
    void repeat(Connection fresh) {
        acknowledgements.repeat();
        for (PendingRequest request : pending.values()) {
            if (request.isRepeated()) {
                transmit(request, fresh, environment.nanoTime());
            }
        }
        addAcknowledgements(fresh);
    }

    /** Buffers a request on the connection, after any urgent acknowledgements, so that they are sent together. */
    private void transmit(PendingRequest request, Connection target, long nowNanos) {
        if (acknowledgements.isUrgent()) {
            addAcknowledgements(target);
        }
        target.add(request.transmissions == 0 ? request.request : request.forResend(nowNanos));
        request.transmissions++;
        request.acknowledgement = acknowledgements.lastNumber();
        request.sentAtMillis = environment.currentTimeMillis();
        request.sentNanos = nowNanos;
        lastRequestNanos = request.sentNanos;
    }

    private void addAcknowledgements(Connection target) {
        long floor = (pending.isEmpty()
                        ? lastSequence + 1
                        : pending.keySet().iterator().next())
                - 1;
        for (Request next = acknowledgements.next(floor); next != null; next = acknowledgements.next(floor)) {
            target.add(next);
        }
    }

    // Outcomes

    /**
     * Records that a request was answered on the current connection, which confirms all acknowledgements that were sent
     * before it.
     */
    void confirmed(PendingRequest request) {
        acknowledgements.confirmed(request.acknowledgement);
    }

    /** Claims the right to complete a request. Returns true for the first caller only. */
    boolean claim(PendingRequest request) {
        boolean first = !request.delivered && pending.get(request.request.sequence()) == request;
        request.delivered |= first;
        if (first && !request.sink.isAwaited()) {
            unattended = unattended - 1;
        }
        return first;
    }

    /** Like {@link #claim}, but for an outcome that will never be delivered. */
    boolean abandon(PendingRequest request) {
        boolean first = claim(request);
        request.abandoned |= first;
        return first;
    }

    /**
     * Records the result of delivering the outcome of a claimed request.
     *
     * @param delivered whether the outcome was passed to the sink; if not, the request fails when the session ends
     */
    void finished(ReplyDelivery one, boolean delivered) {
        if (one.accepted && !one.request.isReleased && one.request.sink.keepsReceipt()) {
            one.request.kept = one;
            return;
        }
        long sequence = one.request.request.sequence();
        one.accepted &= !one.request.abandoned;
        one.request.abandoned = !one.accepted;
        if (!delivered) {
            one.request.delivered = false;
        } else if (one.accepted) { // a rejected outcome stays pending, so it is never acknowledged
            pending.remove(sequence);
            acknowledgements.finished(one);
            finishedRecently |= acknowledgements.isWaiting();
        }
        bytesInFlight -= one.request.bytes;
    }

    /** Implements {@link Session#finishKept}, which may be called before or after {@link #finished}. */
    void finishKept(long sequence, boolean isReceived) {
        PendingRequest request = pending.get(sequence);
        if (request != null && !request.isReleased) {
            request.isReleased = true;
            request.abandoned = !isReceived;
            if (request.kept != null) {
                finished(request.kept, true);
            }
        }
    }

    /** Records that all events up to the given number have been received. Also called for a duplicate event. */
    void eventsArrived(long upTo) {
        acknowledgements.eventsArrived(upTo);
    }

    // Acknowledgements

    /** Returns whether the background thread must be woken because acknowledgements are due before its next check. */
    boolean isAcknowledgingLate() {
        long latest = acknowledgements.waitingSinceNanos() + ackDelayNanos;
        if (acknowledgements.isWaiting() && nextAckCheckNanos - latest > 0) {
            nextAckCheckNanos = latest;
            return true;
        }
        return false;
    }

    /** Returns how long the acknowledgement of finished requests may be delayed, in nanoseconds. */
    long ackDelayNanos() {
        return ackDelayNanos;
    }

    /**
     * Buffers the acknowledgements on the connection if they have been pending for the given number of nanoseconds.
     *
     * @return how many more nanoseconds they may wait, or 0 or less if they were buffered
     */
    long acknowledge(@Nullable Connection target, long maxDelayNanos) {
        long now = environment.nanoTime();
        long left = Long.MAX_VALUE;
        if (target != null && acknowledgements.isWaiting()) {
            left = maxDelayNanos - (now - acknowledgements.waitingSinceNanos());
        } else if (finishedRecently) {
            left = maxDelayNanos; // more requests are likely to finish soon
        }
        if (left > 0 || target == null) {
            finishedRecently = false;
            nextAckCheckNanos = now + Math.min(left, Long.MAX_VALUE >> 1);
        } else {
            addAcknowledgements(target);
            nextAckCheckNanos = now + maxDelayNanos;
        }
        return left;
    }

    // End of the session

    /**
     * Abandons all requests because the session has ended for its callers. Requests that the space may have received
     * stay in this table and are never finished.
     *
     * @return the requests whose sinks have not received an outcome
     */
    List<PendingRequest> giveUp() {
        List<PendingRequest> failing = new ArrayList<>(pending.values());
        failing.removeIf(request -> request.delivered);
        failing.forEach(request -> {
            request.delivered = true;
            request.abandoned = true;
        });
        pending.values().removeIf(request -> request.transmissions == 0);
        unattended = 0;
        return failing;
    }

    /** Returns whether the space may have executed a take whose result no caller received. */
    boolean hasUndeliveredTakes() {
        return pending.values().stream().anyMatch(request -> request.abandoned && request.isTake());
    }

    /** Returns whether the session may hold something, such as a lock, for which other clients wait. */
    boolean mayHoldResources() {
        return mayHoldResources;
    }

    /** Returns whether an outcome is currently being passed to its sink. */
    boolean isDelivering() {
        return pending.values().stream().anyMatch(request -> !request.abandoned);
    }

    /**
     * Resends only the unconfirmed acknowledgements on a new connection.
     *
     * @return a sequence number for a request to send after them
     */
    long settle(Connection fresh) {
        acknowledgements.repeat();
        addAcknowledgements(fresh);
        return ++lastSequence;
    }

    /** Returns descriptions of the takes whose acknowledgement the space may not have received. */
    List<String> unconfirmedTakes() {
        return acknowledgements.unconfirmedTakes();
    }
}
