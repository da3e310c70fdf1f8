package org.gridspace.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.gridspace.client.relay.MessageRenumberer;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.SessionLost;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests to a space on behalf of another party, such as a task. It uses a session that can access only a
 * subset of the entries, called its scope; see {@link Held#openScope}. Requests are renumbered with this session's
 * sequence numbers, are resent if the connection breaks, and take effect once. Each reply is acknowledged after it has
 * been delivered. The space enforces the scope; this class does not examine entries. Thread-safe.
 */
@Internal
public final class ScopedSession implements AutoCloseable {
    /** Maximum number of unanswered requests. Further requests are refused. */
    public static final int MOST_OPEN = 1024;

    private static final long CLOSE_MILLIS = 2000;
    /** Maximum total size of the entries in one request, which must fit in one frame. */
    private static final long MAX_REQUEST_BYTES = WireLimits.FRAME_BYTES - (1 << 20);
    /** Encoded size of an entry, excluding its fields. */
    private static final int ENTRY_OVERHEAD = 24;

    private final Session session;
    private final Map<Long, ForwardedRequest> open = new HashMap<>();

    ScopedSession(Session session) {
        this.session = session;
    }

    /**
     * Returns whether requests of this kind are forwarded. Forwarded requests are those for types, writes, reads,
     * takes, withdrawals, the session's own transactions, leases, locks and shared objects. No other requests are
     * forwarded, including any that are added to the protocol later.
     */
    public static boolean mayForward(Request request) {
        return request instanceof Request.Withdraw || MessageRenumberer.renumber(request, 1) != null;
    }

    /**
     * Forwards a request to the space. Blocks while more than 16 MiB of entries are in flight.
     *
     * <p>The reply carries the request's original sequence number. It is {@link Reply.Refused} with
     *
     * <ul>
     *   <li>{@link Refusal#OUT_OF_SCOPE} if requests of this kind {@linkplain #mayForward are not forwarded};
     *   <li>{@link Refusal#LIMIT} if the request is too large or {@value #MOST_OPEN} other requests are unanswered;
     *   <li>{@link Refusal#SESSION_ENDED} if the session had already ended and the request had no effect;
     *   <li>{@link Refusal#UNREACHABLE} if the session ended before the outcome was known.
     * </ul>
     *
     * @param request the request, with a sequence number chosen by its sender; a number may be reused once it has been
     *     answered
     * @param answer receives the reply exactly once, on any thread, possibly before this method returns; it must not
     *     block
     */
    public void ask(Request request, Consumer<Reply> answer) {
        long number = request.sequence();
        if (!mayForward(request)) {
            String kind = request.getClass().getSimpleName();
            answer.accept(new Reply.Refused(
                    number, Refusal.OUT_OF_SCOPE, "tasks are not allowed to send this kind of request: " + kind));
        } else if (request instanceof Request.Withdraw withdraw) {
            withdraw(withdraw.matchSequence());
            answer.accept(new Reply.Done(number));
        } else {
            forward(request, answer);
        }
    }

    /**
     * Packs an entry that the caller wants to write in this session, with the longest possible lease. The future
     * completes, on any thread, once the space has supplied the id of the entry's type.
     */
    public CompletableFuture<NewEntry> pack(Entry entry) {
        PackedEntry packed = SpaceClients.codec().pack(entry);
        var ready = new CompletableFuture<NewEntry>();
        session.typeIds()
                .with(
                        packed.type(),
                        id -> ready.complete(new NewEntry(id, packed.fields(), Long.MAX_VALUE)),
                        ready::completeExceptionally);
        return ready;
    }

    /** Runs an action, on any thread, if a type ID stands for the given class. The space is asked once for each class. */
    public void ifOfClass(int typeId, Class<? extends Entry> type, Runnable action) {
        session.typeIds()
                .with(
                        SpaceClients.codec().typeOf(type),
                        id -> {
                            if (id == typeId) {
                                action.run();
                            }
                        },
                        _ -> {});
    }

    /** Returns whether the session has ended or is ending, in which case all requests are refused. */
    public boolean isOver() {
        return session.isClosed();
    }

    /**
     * Ends the session like {@link #close}, but without waiting. The future completes, on any thread, when the session
     * has ended.
     */
    public CompletableFuture<Void> end() {
        session.close();
        return session.ended();
    }

    /**
     * Ends the session immediately. Its transactions are aborted, its waiting requests end, and entries that were taken
     * but not yet delivered return to the space. Waits up to 2 s for this to finish, unless called on the thread that
     * reads replies.
     */
    @Override
    public void close() {
        session.close();
        session.awaitEnd(CLOSE_MILLIS);
    }

    private void forward(Request request, Consumer<Reply> answer) {
        long number = request.sequence();
        long bytes = bytesOf(request);
        if (bytes > MAX_REQUEST_BYTES) {
            answer.accept(new Reply.Refused(
                    number,
                    Refusal.LIMIT,
                    "the request has " + bytes + " bytes, but the maximum is " + MAX_REQUEST_BYTES));
            return;
        }
        var forwarded = new ForwardedRequest(number, answer);
        Reply.Refused refusal = enter(forwarded);
        if (refusal != null) {
            answer.accept(refusal);
            return;
        }
        try {
            forwarded.sent(session.submit(
                    sequence -> Objects.requireNonNull(MessageRenumberer.renumber(request, sequence)),
                    bytes,
                    forwarded));
        } catch (IllegalArgumentException e) { // the encoded request exceeds the frame size after all
            forwarded.end(new Reply.Refused(number, Refusal.LIMIT, String.valueOf(e.getMessage())));
        }
    }

    private Reply.@Nullable Refused enter(ForwardedRequest forwarded) {
        synchronized (open) {
            if (open.size() >= MOST_OPEN) {
                return new Reply.Refused(forwarded.number, Refusal.LIMIT, "too many requests are waiting for a reply");
            }
            return open.putIfAbsent(forwarded.number, forwarded) == null
                    ? null
                    : new Reply.Refused(
                            forwarded.number,
                            Refusal.BAD_REQUEST,
                            "an unanswered request already has this sequence number");
        }
    }

    private void withdraw(long number) {
        ForwardedRequest forwarded;
        synchronized (open) {
            forwarded = open.get(number);
        }
        if (forwarded != null) {
            forwarded.withdraw();
        }
    }

    private static long bytesOf(Request request) {
        if (request instanceof Request.Write write) {
            return write.entry().fields().length + 1L;
        } else if (request instanceof Request.WriteBatch batch) {
            return bytesOf(batch.entries());
        }
        return request instanceof Request.Commit commit ? bytesOf(commit.lastWrites()) : 0;
    }

    private static long bytesOf(List<NewEntry> entries) {
        long bytes = 0;
        for (NewEntry entry : entries) {
            bytes += entry.fields().length + ENTRY_OVERHEAD;
        }
        return bytes;
    }

    /** A request that has been forwarded and is waiting for its reply. Thread-safe. */
    private final class ForwardedRequest implements ReplySink {
        private final long number;
        private final Consumer<Reply> answer;
        private long sequence;
        private boolean withdrawn;

        ForwardedRequest(long number, Consumer<Reply> answer) {
            this.number = number;
            this.answer = answer;
        }

        /** Records the request's sequence number in the session, which is 0 if the request has already failed. */
        void sent(long under) {
            boolean late;
            synchronized (this) {
                sequence = under;
                late = withdrawn && under != 0;
            }
            if (late) {
                session.withdraw(under);
            }
        }

        void withdraw() {
            long under;
            synchronized (this) {
                withdrawn = true;
                under = sequence;
            }
            if (under != 0) {
                session.withdraw(under);
            }
        }

        void end(Reply reply) {
            synchronized (open) {
                open.remove(number);
            }
            answer.accept(reply);
        }

        @Override
        public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
            Reply same;
            try {
                same = MessageRenumberer.renumber(reply, number);
            } catch (IllegalArgumentException e) { // the space sent an unexpected reply
                same = new Reply.Refused(number, Refusal.BAD_REQUEST, String.valueOf(e.getMessage()));
            }
            end(same);
            return true;
        }

        @Override
        public boolean needsTypes() {
            return false;
        }

        @Override
        public void failed(Exception problem) {
            Refusal code = problem instanceof SessionLost ? Refusal.UNREACHABLE : Refusal.SESSION_ENDED;
            String detail = problem instanceof SessionLost
                    ? "the scoped session has ended, and the outcome is unknown"
                    : "the scoped session has ended; nothing happened";
            end(new Reply.Refused(number, code, detail));
        }
    }
}
