package org.gridspace.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import net.jini.core.entry.Entry;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.SessionLost;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * A scoped session, through which somebody else's requests are handed on to the space: see {@link Held#openScope}. What is asked here
 * travels under this session's own numbers, is repeated when a connection breaks, takes effect once, and is acknowledged when its
 * answer was handed over. What the space lets pass is the space's business; nothing of an entry is looked at. Thread-safe.
 */
public final class ScopedSession implements AutoCloseable {
    /** Most requests that have no answer yet; further ones are refused. */
    public static final int MOST_OPEN = 1024;

    private static final long CLOSE_MILLIS = 2000;
    /** Most bytes of entries in one request, which is one frame. */
    private static final long MOST_BYTES = WireLimits.FRAME_BYTES - (1 << 20);
    /** What an entry takes beside its fields. */
    private static final int ENTRY_OVERHEAD = 24;

    private final Session session;
    private final Session opener;
    private final Map<Long, Forwarded> open = new HashMap<>();

    /** @param opener the session that has opened it, which knows the space's version before this one does */
    ScopedSession(Session session, Session opener) {
        this.opener = opener;
        this.session = session;
    }

    /**
     * Whether requests of this kind are handed on: types, writes, matches and their withdrawal, transactions of the session's own,
     * leases, locks, shared objects. Everything else, and whatever is added to the protocol, isn't.
     */
    public static boolean mayForward(Request request) {
        return request instanceof Request.Withdraw || Renumbered.of(request, 1) != null;
    }

    /**
     * Hands a request on. Waits in the calling thread while more than 16 MiB of entries are on their way.
     *
     * <p>The answer carries the request's own number. It is {@link Reply.Refused} with {@link Refusal#OUT_OF_SCOPE} if requests of
     * this kind {@linkplain #mayForward aren't handed on}, with {@link Refusal#LIMIT} if it is too large or {@value #MOST_OPEN}
     * others have no answer yet, with {@link Refusal#SESSION_ENDED} if the session was over and nothing happened, and with {@link
     * Refusal#UNREACHABLE} if the session ended before the outcome was known.
     *
     * @param request under a number of the asker's; one that has an answer may be used again
     * @param answer gets the answer, once, on any thread, maybe before this method returns; it must not block
     */
    public void ask(Request request, Consumer<Reply> answer) {
        long number = request.sequence();
        if (!mayForward(request)) {
            String kind = request.getClass().getSimpleName();
            answer.accept(new Reply.Refused(number, Refusal.OUT_OF_SCOPE, "not done for a task: " + kind));
        } else if (request instanceof Request.Withdraw withdraw) {
            withdraw(withdraw.matchSequence());
            answer.accept(new Reply.Done(number));
        } else {
            forward(request instanceof HeapRequest.Sync sync ? sync.in(opener.version()) : request, answer);
        }
    }

    /**
     * Makes an entry of the caller's own ready to be written here, with the longest lease that there is. Completed on any thread, when the space
     * has said the number of its type in this session.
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

    /** Whether the session is over, or about to be: all that is asked is refused. */
    public boolean isOver() {
        return session.isClosed();
    }

    /**
     * Ends the session as {@link #close} does, without waiting: the future is completed when it has ended, on any thread.
     */
    public CompletableFuture<Void> end() {
        session.close();
        return session.ended();
    }

    /**
     * Ends the session at once: its transactions are aborted, its waits end, and what it took and hasn't been handed over goes back.
     * Waits for that for at most 2 s, except on the thread that reads.
     */
    @Override
    public void close() {
        session.close();
        session.awaitEnd(CLOSE_MILLIS);
    }

    private void forward(Request request, Consumer<Reply> answer) {
        long number = request.sequence();
        long bytes = bytesOf(request);
        if (bytes > MOST_BYTES) {
            answer.accept(new Reply.Refused(number, Refusal.LIMIT, "larger than a frame"));
            return;
        }
        var forwarded = new Forwarded(number, answer);
        Reply.Refused refusal = enter(forwarded);
        if (refusal != null) {
            answer.accept(refusal);
            return;
        }
        try {
            forwarded.sent(session.submit(
                    sequence -> Objects.requireNonNull(Renumbered.of(request, sequence)), bytes, forwarded));
        } catch (IllegalArgumentException e) { // longer than a frame after all
            forwarded.end(new Reply.Refused(number, Refusal.LIMIT, String.valueOf(e.getMessage())));
        }
    }

    private Reply.@Nullable Refused enter(Forwarded forwarded) {
        synchronized (open) {
            if (open.size() >= MOST_OPEN) {
                return new Reply.Refused(forwarded.number, Refusal.LIMIT, "too many requests have no answer yet");
            }
            return open.putIfAbsent(forwarded.number, forwarded) == null
                    ? null
                    : new Reply.Refused(
                            forwarded.number, Refusal.BAD_REQUEST, "another request has this number and no answer");
        }
    }

    private void withdraw(long number) {
        Forwarded forwarded;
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

    /** One request on its way. Thread-safe. */
    private final class Forwarded implements ReplySink {
        private final long number;
        private final Consumer<Reply> answer;
        private long sequence;
        private boolean withdrawn;

        Forwarded(long number, Consumer<Reply> answer) {
            this.number = number;
            this.answer = answer;
        }

        /** It has this number in the session, 0 if it has failed already. */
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
                same = Renumbered.of(reply, number);
            } catch (IllegalArgumentException e) { // a space that talks nonsense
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
