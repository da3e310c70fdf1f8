package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.Session;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * Runs a handler on threads of this program. Each thread has one claim at a time, and sends its commit and its next claim in one
 * round trip. Thread-safe.
 */
final class ThreadConsumer<T> extends ConsumerCore<T> {
    private static final int MAX_THREADS = 10_000;

    private final EntryHandler<? super T> handler;
    private final Map<Thread, Slot> slots = new ConcurrentHashMap<>();

    /** The state of one thread. */
    private final class Slot {
        private volatile @Nullable PendingMatch<?> waiting;
        private volatile @Nullable SessionClaim<T> running;
    }

    private ThreadConsumer(
            TypedSpace space, Query<T> query, Retry retry, ResultOptions results, EntryHandler<? super T> handler) {
        super(space, query, retry, results);
        this.handler = Objects.requireNonNull(handler, "handler must not be null");
    }

    static <T> EntryConsumer start(
            TypedSpace space,
            Query<T> query,
            Retry retry,
            ResultOptions results,
            int threads,
            EntryHandler<? super T> handler) {
        if (threads < 1 || threads > MAX_THREADS) {
            throw new IllegalArgumentException(
                    "a consumer needs from 1 to " + MAX_THREADS + " threads, not " + threads);
        }
        return new ThreadConsumer<>(space, query, retry, results, handler).start(threads);
    }

    @Override
    void run() throws InterruptedException {
        var slot = new Slot();
        slots.put(Thread.currentThread(), slot);
        CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);
        while (!isStopping()) {
            Session session = session();
            if (session == null) {
                continue;
            }
            PendingMatch<List<SessionClaim<T>>> next =
                    newClaim(session, 1, 0).awaited().start();
            slot.waiting = next;
            awaitQuietly(previous);
            if (isStopping()) {
                next.withdraw();
            }
            try {
                Optional<List<SessionClaim<T>>> claimed = BlockingCalls.await(next.future());
                slot.waiting = null;
                if (claimed.isPresent()) {
                    previous = handle(claimed.get().get(0), slot);
                }
            } catch (RemoteException e) {
                onClaimFailed(Objects.requireNonNullElse(e.getCause(), e));
            }
        }
        awaitQuietly(previous);
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // whatever a handler throws is a failed attempt
    private CompletableFuture<Void> handle(SessionClaim<T> claim, Slot slot) {
        CompletableFuture<Void> ended = endIfUnusable(claim);
        if (ended != null) {
            return ended;
        }
        Collection<?> results;
        slot.running = claim;
        try {
            results = handler.handle(claim.entry());
        } catch (Throwable thrown) {
            return fail(claim, StackTraces.summary(thrown), thrown);
        } finally {
            slot.running = null;
            Thread.interrupted(); // an interrupt concerns only the attempt
        }
        return commit(claim, results, true);
    }

    /** Waits for the end of a claim. Its failure has been dealt with when the request was made. */
    private static void awaitQuietly(CompletableFuture<Void> request) {
        if (request instanceof ReplyFuture<?> reply) {
            reply.awaitUninterruptibly();
        }
    }

    @Override
    void wake() {
        for (Slot slot : slots.values()) {
            PendingMatch<?> waiting = slot.waiting;
            if (waiting != null) {
                waiting.withdraw();
            }
        }
    }

    /** Lets the handlers finish for as long as the JVM waits. An exit counts only against an entry whose handler has caused it. */
    @Override
    CompletableFuture<?> onExit() {
        stop(null);
        List<CompletableFuture<?>> awaited = new ArrayList<>(List.of(ended()));
        slots.forEach((thread, slot) -> {
            SessionClaim<T> claim = slot.running;
            if (claim != null && Stream.of(thread.getStackTrace()).anyMatch(ThreadConsumer::isExit)) {
                awaited.add(claim.fail("the handler called System.exit"));
                onThreadEnded(thread);
            }
        });
        return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new));
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit");
    }
}
