package org.gridspace.client.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the finished requests that the client still has to acknowledge to the space. The space does not reply to an
 * acknowledgement. An acknowledgement counts as confirmed when a request that was sent after it is answered; until then
 * it is resent on every new connection. Guarded by the session's lock.
 */
final class PendingAcknowledgements {
    /**
     * Number of finished requests at which an acknowledgement is sent along with the next request, even if none of them
     * was a take.
     */
    private static final int BATCH_SIZE = 64;

    /** A finished request, and the type and ID of the entry that it took. The type is null if it took several. */
    private record Finished(
            long sequence, boolean took, @Nullable EntryType type, long entryId) {}

    private record Sent(long number, List<Finished> finished) {}

    private final ClientEnvironment environment;
    private List<Finished> unsent = new ArrayList<>();
    private final Deque<Sent> unconfirmed = new ArrayDeque<>();
    private long lastNumber;
    private long waitingSinceNanos;
    private boolean hasUnsentTakes;
    private boolean hasDeadline;
    private long eventsArrived;
    private boolean eventsUnsent;

    PendingAcknowledgements(ClientEnvironment environment) {
        this.environment = environment;
    }

    /** Records that the outcome of a request has been delivered to the caller. */
    void finished(ReplyDelivery delivery) {
        if (!delivery.isMinor()) {
            startWaiting();
            hasDeadline = true;
        }
        boolean took = delivery.took();
        unsent.add(new Finished(delivery.request.request.sequence(), took, delivery.type, delivery.entryId()));
        hasUnsentTakes |= took;
    }

    /** Records that all events up to the given number have been received. Also called for a duplicate event. */
    void eventsArrived(long upTo) {
        startWaiting();
        eventsArrived = Math.max(eventsArrived, upTo);
        eventsUnsent = true;
    }

    private void startWaiting() {
        if (!isWaiting()) {
            waitingSinceNanos = environment.nanoTime();
        }
    }

    /** Returns whether an acknowledgement must be sent soon. {@linkplain ReplyDelivery#isMinor Minor} ones wait for others. */
    boolean isWaiting() {
        return eventsUnsent || hasDeadline;
    }

    /** Returns whether an acknowledgement should be sent without delay, because it covers a take or many requests. */
    boolean isUrgent() {
        return hasUnsentTakes || unsent.size() >= BATCH_SIZE;
    }

    /** Returns the time since which an acknowledgement has been waiting to be sent. */
    long waitingSinceNanos() {
        return waitingSinceNanos;
    }

    /** Returns the number of the last acknowledgement that was sent. */
    long lastNumber() {
        return lastNumber;
    }

    /**
     * Returns the next acknowledgement to send, or null if there is none.
     *
     * @param floor the sequence number up to which all requests are finished
     */
    @Nullable
    Request next(long floor) {
        if (eventsUnsent) { // If this is lost with the connection, it is resent on the next one.
            eventsUnsent = false;
            return new Request.AcknowledgeEvents(0, eventsArrived);
        }
        if (unsent.isEmpty()) {
            return null;
        }
        List<Finished> part = unsent;
        if (part.size() <= WireLimits.ACKNOWLEDGED) {
            unsent = new ArrayList<>();
            hasUnsentTakes = false;
            hasDeadline = false;
        } else {
            part = List.copyOf(unsent.subList(0, WireLimits.ACKNOWLEDGED));
            unsent.subList(0, WireLimits.ACKNOWLEDGED).clear();
        }
        unconfirmed.add(new Sent(++lastNumber, part));
        return new Request.Acknowledge(0, floor, above(floor, part));
    }

    private static long[] above(long floor, List<Finished> part) {
        int count = 0;
        for (Finished one : part) {
            count += one.sequence > floor ? 1 : 0;
        }
        long[] above = new long[count];
        for (Finished one : part) {
            if (one.sequence > floor) {
                above[--count] = one.sequence;
            }
        }
        return above;
    }

    /** Records that the space has received the acknowledgements up to the given number. */
    void confirmed(long number) {
        while (!unconfirmed.isEmpty() && unconfirmed.getFirst().number <= number) {
            unconfirmed.removeFirst();
        }
    }

    /** Marks all unconfirmed acknowledgements for resending on a new connection. */
    void repeat() {
        eventsUnsent = eventsArrived > 0;
        while (!unconfirmed.isEmpty()) {
            unsent.addAll(0, unconfirmed.removeLast().finished);
        }
        hasUnsentTakes = !unsent.isEmpty();
        hasDeadline = hasUnsentTakes;
        waitingSinceNanos = environment.nanoTime();
    }

    /** Returns descriptions of the takes whose acknowledgement the space may not have received. */
    List<String> unconfirmedTakes() {
        var takes = new ArrayList<String>();
        unconfirmed.forEach(sent -> addTakes(sent.finished, takes));
        addTakes(unsent, takes);
        return takes;
    }

    private static void addTakes(List<Finished> finished, List<String> takes) {
        for (Finished one : finished) {
            if (one.took) {
                EntryType type = one.type;
                takes.add(type == null ? "the entries of a batch" : type.className() + " (entry " + one.entryId + ")");
            }
        }
    }
}
