package org.gridspace.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.wire.ClaimRequest.GiveBack;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Hands the entries of a read or a {@linkplain WaitingCall#revocable revocable} take to the program. A take gives back the
 * entries that the program does not get. Use one instance per call.
 */
final class TakenEntries {
    private static final System.Logger LOG = System.getLogger(TypedSpace.class.getName());

    /** Each reason needs a request, so further ones are replaced with a general one. */
    private static final int MAX_REASONS = 16;

    private static final String READY = "";

    private final Session session;
    private final @Nullable Reply reply;
    private final long transaction;
    private final Map<String, List<Integer>> positionsByReason = new LinkedHashMap<>(0);
    private @Nullable RuntimeException problem;

    private TakenEntries(PendingMatch<?> match, long transaction) {
        this.session = match.call.session;
        this.reply = match.call.taken();
        this.transaction = transaction;
    }

    /**
     * Makes visible what the entries' writers did to shared objects, and converts the entries. An entry for which
     * {@code unpacking} throws {@link EntryUnusable} becomes dead, or stays ready if another version of its class
     * needs it. The others are returned.
     *
     * @return a modifiable list; fails if no entry is left
     */
    static <T> CompletableFuture<List<T>> receive(
            PendingMatch<?> match, long transaction, List<PackedEntry> found, Function<PackedEntry, T> unpacking) {
        var taken = new TakenEntries(match, transaction);
        List<T> usable = taken.unpack(found, unpacking);
        RuntimeException problem = taken.problem;
        if (problem == null) {
            taken.finish(true);
            return CompletableFuture.completedFuture(usable);
        }
        return taken.reply == null
                ? CompletableFuture.failedFuture(problem)
                : taken.giveBack(taken.reply, problem, usable);
    }

    /** Gives back all entries of a take whose caller has stopped waiting. */
    static void decline(PendingMatch<?> match, long transaction) {
        var taken = new TakenEntries(match, transaction);
        if (taken.reply != null) {
            int count = taken.reply instanceof Reply.FoundBatch batch
                    ? batch.entries().size()
                    : 1;
            IntStream.range(0, count).forEach(position -> taken.add(position, READY));
            var unused = taken.giveBack(taken.reply, new CancellationException(), List.of());
        }
    }

    /** Like {@link #receive}, but waits for the result. */
    static <T> List<T> await(
            PendingMatch<?> match, long transaction, List<PackedEntry> found, Function<PackedEntry, T> unpacking) {
        try {
            return receive(match, transaction, found, unpacking).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the program's code runs, and no failure may lose an entry
    private <T> List<T> unpack(List<PackedEntry> found, Function<PackedEntry, T> unpacking) {
        var usable = new ArrayList<T>(found.size());
        try {
            MemoryOrder.acquire();
            for (int i = 0; i < found.size(); i++) {
                try {
                    usable.add(unpacking.apply(found.get(i)));
                } catch (EntryUnusable e) {
                    problem = problem == null ? e : problem;
                    add(i, QuerySet.isOfOtherVersion(e) ? READY : reasonFor(e));
                }
            }
        } catch (RuntimeException | Error e) {
            problem = e instanceof RuntimeException same
                    ? same
                    : new IllegalStateException("cannot unpack the entries: " + e, e);
            usable.clear();
            positionsByReason.clear();
            positionsByReason.put(
                    READY, IntStream.range(0, found.size()).boxed().toList());
        }
        return usable;
    }

    private String reasonFor(EntryUnusable unusable) {
        String reason = SessionClaim.cleaned(String.valueOf(unusable.getMessage()));
        return positionsByReason.size() < MAX_REASONS || positionsByReason.containsKey(reason)
                ? reason
                : "cannot unpack the entry in the program that has taken it";
    }

    private void add(int position, String reason) {
        positionsByReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(position);
    }

    private <T> CompletableFuture<List<T>> giveBack(Reply taken, RuntimeException why, List<T> usable) {
        CompletableFuture<?>[] requests = positionsByReason.entrySet().stream()
                .map(each -> send(taken, each.getKey(), each.getValue()))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(requests).handle((done, failure) -> {
            finish(failure == null || transaction != 0);
            if (failure != null && transaction != 0) { // a commit would remove the entries
                session.submit(number -> new Request.Abort(number, transaction), 0, ReplySink.NONE);
            }
            RuntimeException explained = explained(why, failure == null);
            if (failure != null || usable.isEmpty()) {
                throw explained;
            }
            LOG.log(System.Logger.Level.WARNING, "A take returns only the usable entries: " + explained.getMessage());
            return usable;
        });
    }

    private CompletableFuture<?> send(Reply taken, String reason, List<Integer> positions) {
        if (session.version() < GiveBack.SINCE) {
            return CompletableFuture.failedFuture(new RequestRefused("the space cannot take entries back"));
        }
        long[] ids = positions.stream()
                .mapToLong(position -> taken instanceof Reply.FoundBatch batch
                        ? batch.entries().get(position).entryId()
                        : ((Reply.Found) taken).entryId())
                .toArray();
        return new SimpleCall<>(Reply.Committed.class, (Reply.Committed back, long sent) -> back.entryIds().length)
                .send(session, 0, number -> new GiveBack(number, taken.sequence(), transaction, ids, reason))
                .thenAccept(count -> {
                    if (count < ids.length && transaction != 0) {
                        throw new IllegalStateException("the transaction has taken its own write");
                    }
                });
    }

    private RuntimeException explained(RuntimeException why, boolean isBack) {
        if (!(why instanceof EntryUnusable)) {
            return why;
        }
        String fate = isBack
                ? QuerySet.isOfOtherVersion(why)
                        ? "The entry stays in the space"
                        : "The entry is dead; see `gridspace dead`"
                : transaction != 0
                        ? "The transaction is aborted"
                        : "The entries of this take return when this program's session ends";
        return new EntryUnusable(
                why.getMessage() + ". " + fate + ". Remove any code that writes such an entry back",
                why.getCause() instanceof UnreadEntry unread
                        ? Objects.requireNonNull(unread.nestedExceptions)[0]
                        : why.getCause());
    }

    private void finish(boolean isReceived) {
        if (reply != null) {
            session.finishKept(reply.sequence(), isReceived);
        }
    }
}
