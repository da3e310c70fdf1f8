package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches a session's replies to the callers that sent the requests. Each outcome is claimed exactly once under the
 * session's lock and passed to the request's callback ({@link ReplySink}) outside the lock. Only then does the request
 * count as finished. Thread-safe.
 */
final class ReplyDispatcher {
    private final Session session;
    private final ReentrantLock lock;

    @GuardedBy("lock")
    private final OutstandingRequests requests;

    /**
     * Creates the dispatcher for a session.
     *
     * @param lock the session's lock, which guards the requests
     */
    ReplyDispatcher(Session session, ReentrantLock lock, OutstandingRequests requests) {
        this.session = session;
        this.lock = lock;
        this.requests = requests;
    }

    /**
     * Dispatches replies that have been received. Called by the reading thread.
     *
     * @throws SessionEndedException if the session has ended
     * @throws IOException if the space announces that it is closing the connection
     */
    void received(Connection from, List<Reply> replies) throws IOException {
        var found = new ArrayList<ReplyDelivery>(replies.size());
        IOException end = claim(from, replies, found);
        int delivered = 0;
        try {
            receiveEvents(replies);
            for (ReplyDelivery one : found) {
                if (one.isClaimed) {
                    one.accepted = one.request.sink.answered(one.reply, one.type, one.request.sentAtMillis);
                } else {
                    requestTypes(one.request, one.reply);
                }
                delivered++;
            }
        } finally {
            finish(found, delivered);
        }
        if (end != null) {
            throw end;
        }
    }

    /** Passes any events among the replies to the inbox and schedules their acknowledgement. */
    void receiveEvents(List<Reply> replies) {
        long upTo = session.events().arrived(replies);
        if (upTo > 0) {
            lock.lock();
            try {
                requests.eventsArrived(upTo);
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Matches replies to their requests, stopping at a reply that ends the connection.
     *
     * @return the reason why the connection ends, or null if it stays open
     */
    private @Nullable IOException claim(Connection from, List<Reply> replies, List<ReplyDelivery> found) {
        lock.lock();
        try {
            if (session.isSuperseded(from)) {
                return null; // all requests were resent on the new connection, and only its replies count
            }
            for (Reply reply : replies) {
                long sequence = reply.sequence();
                PendingRequest request = requests.get(sequence);
                if (reply instanceof Reply.Farewell farewell) {
                    if (farewell.reason() == CloseReason.DESTROYED) {
                        session.addresses().markDestroyed();
                    }
                    return SessionLoop.farewell(farewell);
                } else if (reply instanceof Reply.Places places) {
                    session.addresses().learn(places.places());
                } else if (reply instanceof Reply.Version version) {
                    session.setVersion(version.version());
                } else if (sequence == Session.OPENING) {
                    session.closeConfirmed();
                } else if (request != null) { // null means that a resent request was answered twice
                    if (from == session.connection()) {
                        requests.confirmed(request);
                        if (request.request.renews()) {
                            session.lease.renewedBy(request);
                        }
                    }
                    if (reply instanceof Reply.Refused refused && refused.reason() == Refusal.SESSION_ENDED) {
                        request.sessionHadEnded = request.transmissions == 1 && !request.actsBeforeItWaits();
                        return new SessionEndedException("the space has ended the session");
                    }
                    EntryType type =
                            reply instanceof Reply.Found match ? session.types().known(match.typeId()) : null;
                    boolean typesResolved = !request.sink.needsTypes()
                            || type != null && request.sink.executor() == null
                            || knowsTypes(entries(reply)) && !(reply instanceof Reply.Found);
                    boolean first = !request.hasOutcome;
                    request.hasOutcome = true;
                    if (first && (!typesResolved || requests.claim(request))) {
                        found.add(new ReplyDelivery(request, reply, type, typesResolved));
                    }
                }
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    private void requestTypes(PendingRequest request, Reply reply) {
        if (reply instanceof Reply.Found found) {
            Executor executor = Objects.requireNonNullElse(request.sink.executor(), Runnable::run);
            session.types()
                    .with(
                            found.typeId(),
                            type -> executor.execute(() -> deliver(request, reply, type)),
                            problem -> abandon(request, problem));
        } else {
            session.types()
                    .withAll(
                            entries(reply).stream().map(FoundEntry::typeId).toList(),
                            known -> deliver(request, reply, null),
                            problem -> abandon(request, problem));
        }
    }

    private boolean knowsTypes(List<FoundEntry> entries) {
        int checked = -1;
        for (FoundEntry entry : entries) {
            if (entry.typeId() != checked && session.types().known(entry.typeId()) == null) {
                return false;
            }
            checked = entry.typeId();
        }
        return true;
    }

    /** Returns the entries of a batch or page reply, or an empty list for any other reply. */
    private static List<FoundEntry> entries(Reply reply) {
        if (reply instanceof Reply.FoundBatch batch) {
            return batch.entries();
        } else if (reply instanceof Reply.Attempted attempted) {
            return attempted.entries().stream().map(AttemptedEntry::entry).toList();
        }
        return reply instanceof Reply.ContentsPage page ? page.entries() : List.of();
    }

    /** Passes an outcome to the request's sink and then marks the request as finished. */
    void deliver(PendingRequest request, Reply reply, @Nullable EntryType type) {
        if (claim(request)) {
            var delivery = new ReplyDelivery(request, reply, type, true);
            int delivered = 0;
            try {
                delivery.accepted = request.sink.answered(reply, type, request.sentAtMillis);
                delivered = 1;
            } finally {
                finish(List.of(delivery), delivered);
            }
        }
    }

    /**
     * Fails a request whose reply cannot be decoded. The request is not acknowledged, so any entries that it took
     * return to the space when the session ends.
     */
    private void abandon(PendingRequest request, Exception problem) {
        boolean first;
        lock.lock();
        try {
            first = requests.abandon(request);
        } finally {
            lock.unlock();
        }
        if (first) {
            request.sink.failed(problem);
        }
    }

    private boolean claim(PendingRequest request) {
        lock.lock();
        try {
            return requests.claim(request);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Marks the delivered requests as finished. Requests that were claimed but not delivered fail when the session
     * ends.
     */
    private void finish(List<ReplyDelivery> deliveries, int delivered) {
        finish(open -> {
            for (int i = 0; i < deliveries.size(); i++) {
                ReplyDelivery one = deliveries.get(i);
                if (one.isClaimed) {
                    open.finished(one, i < delivered);
                }
            }
        });
    }

    /** Applies a change that finishes requests, and arranges for their acknowledgement. */
    void finish(Consumer<OutstandingRequests> change) {
        boolean late;
        lock.lock();
        try {
            change.accept(requests);
            late = requests.isAcknowledgingLate() || session.isClosing();
            session.signalChange();
        } finally {
            lock.unlock();
        }
        if (late) {
            session.reader().wakeBackground();
        }
    }
}
