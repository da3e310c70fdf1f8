package org.gridspace.client;

import static org.gridspace.client.argument.JiniDurations.lease;
import static org.gridspace.client.argument.JiniDurations.millis;

import java.rmi.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/** Implements {@link TypedSpace} using the process's shared client, optionally under a transaction. Immutable. */
final class RemoteTypedSpace implements TypedSpace {
    private static final long CONTENTS_LEASE_MILLIS = 60 * 60 * 1000L;

    private final RemoteSpace space;
    private final long transaction;

    RemoteTypedSpace(RemoteSpace space, long transaction) {
        this.space = space;
        this.transaction = transaction;
    }

    /** A transaction stays with its own space, because its number may mean another transaction in a new one. */
    @Override
    public RemoteSpace standard() {
        return transaction == 0 ? space.newest() : space;
    }

    /** Returns whether this view belongs to a transaction. */
    boolean hasTransaction() {
        return transaction != 0;
    }

    // writing

    @Override
    public SpaceLease write(Object entry, Duration lease) {
        PackedEntry packed = pack(entry);
        long millis = lease(lease);
        MemoryOrder.release();
        return await(client().write(packed, millis, transaction, true, space.guards()));
    }

    @Override
    public CompletableFuture<SpaceLease> writeAsync(Object entry, Duration lease) {
        PackedEntry packed = pack(entry);
        long millis = lease(lease);
        MemoryOrder.release();
        return callAsync(client -> client.write(packed, millis, transaction, false, space.guards()));
    }

    @Override
    public List<SpaceLease> writeAll(Collection<?> entries, Duration lease) {
        List<PackedEntry> packed = packAll(entries);
        List<Long> leases = Collections.nCopies(packed.size(), lease(lease));
        MemoryOrder.release();
        return await(client().writeAll(packed, leases, transaction, true, space.guards()));
    }

    @Override
    public CompletableFuture<List<SpaceLease>> writeAllAsync(Collection<?> entries, Duration lease) {
        List<PackedEntry> packed = packAll(entries);
        List<Long> leases = Collections.nCopies(packed.size(), lease(lease));
        MemoryOrder.release();
        return callAsync(client -> client.writeAll(packed, leases, transaction, false, space.guards()));
    }

    private static List<PackedEntry> packAll(Collection<?> entries) {
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("at least one entry is required");
        }
        return entries.stream().map(RemoteTypedSpace::pack).toList();
    }

    static PackedEntry pack(Object entry) {
        if (entry == null) {
            throw new IllegalArgumentException("the entry to write is null; pass a record or an Entry");
        } else if (entry instanceof Write) {
            throw new IllegalArgumentException("a Write has its own lease and delay; pass it to write(Write) or"
                    + " writeAll(Collection<Write>) without further arguments");
        }
        return SpaceClients.codec().packToWrite(entry);
    }

    /** Packs an entry, unless a tool that has no entry classes has already done so. */
    static PackedEntry packResult(Object entry) {
        return entry instanceof PackedEntry packed ? packed : pack(entry);
    }

    // matching

    @Override
    public <T> Optional<T> read(Query<T> query, Duration timeout) throws InterruptedException {
        return match(MatchKind.READ, query, timeout);
    }

    @Override
    public <T> CompletableFuture<Optional<T>> readAsync(Query<T> query, Duration timeout) {
        return matchAsync(MatchKind.READ, query, timeout);
    }

    @Override
    public <T> Optional<T> take(Query<T> query, Duration timeout) throws InterruptedException {
        return match(MatchKind.TAKE, query, timeout);
    }

    @Override
    public <T> CompletableFuture<Optional<T>> takeAsync(Query<T> query, Duration timeout) {
        return matchAsync(MatchKind.TAKE, query, timeout);
    }

    @Override
    public <T> Optional<T> readIfExists(Query<T> query, Duration timeout) throws InterruptedException {
        return match(MatchKind.READ_IF_EXISTS, query, timeout);
    }

    @Override
    public <T> CompletableFuture<Optional<T>> readIfExistsAsync(Query<T> query, Duration timeout) {
        return matchAsync(MatchKind.READ_IF_EXISTS, query, timeout);
    }

    @Override
    public <T> Optional<T> takeIfExists(Query<T> query, Duration timeout) throws InterruptedException {
        return match(MatchKind.TAKE_IF_EXISTS, query, timeout);
    }

    @Override
    public <T> CompletableFuture<Optional<T>> takeIfExistsAsync(Query<T> query, Duration timeout) {
        return matchAsync(MatchKind.TAKE_IF_EXISTS, query, timeout);
    }

    private @Nullable Guards guards(MatchKind kind) {
        return kind.takes() ? space.guards() : null;
    }

    private <T> Optional<T> match(MatchKind kind, Query<T> query, Duration timeout) throws InterruptedException {
        long millis = millis(timeout);
        requireUninterrupted();
        PendingMatch<PackedEntry> match = client().matchCall(kind, query.template(), millis, transaction)
                .guardedBy(guards(kind))
                .revocable(kind.takes())
                .awaited()
                .start();
        return await(match)
                .map(found -> TakenEntries.await(
                                match,
                                transaction,
                                List.of(found),
                                entry -> QuerySet.of(query).unpack(entry, kind.takes()))
                        .get(0));
    }

    private <T> CompletableFuture<Optional<T>> matchAsync(MatchKind kind, Query<T> query, Duration timeout) {
        long millis = millis(timeout);
        return matchFuture(
                client -> client.matchCall(kind, query.template(), millis, transaction)
                        .guardedBy(guards(kind))
                        .revocable(kind.takes())
                        .start(),
                (match, found) -> TakenEntries.receive(
                                match,
                                transaction,
                                List.of(found),
                                entry -> QuerySet.of(query).unpack(entry, kind.takes()))
                        .thenApply(one -> Optional.of(one.get(0))),
                Optional.empty());
    }

    @Override
    public <T> Optional<T> takeAny(Collection<? extends Query<? extends T>> queries, Duration timeout)
            throws InterruptedException {
        return takeAll(QuerySet.<T>of(queries), 1, timeout).stream().findFirst();
    }

    @Override
    public <T> CompletableFuture<Optional<T>> takeAnyAsync(
            Collection<? extends Query<? extends T>> queries, Duration timeout) {
        return takeAllAsync(
                QuerySet.<T>of(queries), 1, timeout, taken -> taken.stream().findFirst());
    }

    @Override
    public <T> List<T> takeAll(Query<T> query, long limit, Duration timeout) throws InterruptedException {
        return takeAll(QuerySet.of(query), limit, timeout);
    }

    @Override
    public <T> List<T> takeAll(Collection<? extends Query<? extends T>> queries, long limit, Duration timeout)
            throws InterruptedException {
        return takeAll(QuerySet.<T>of(queries), limit, timeout);
    }

    private <T> List<T> takeAll(QuerySet<T> queries, long limit, Duration timeout) throws InterruptedException {
        long millis = millis(timeout);
        JiniDurations.limit(limit);
        requireUninterrupted();
        PendingMatch<List<PackedEntry>> match = client().takeAllCall(queries.templates(), millis, limit, transaction)
                .guardedBy(space.guards())
                .revocable(true)
                .awaited()
                .start();
        return await(match)
                .map(found -> TakenEntries.await(match, transaction, found, queries::unpackWhole))
                .orElseGet(ArrayList::new);
    }

    @Override
    public <T> CompletableFuture<List<T>> takeAllAsync(Query<T> query, long limit, Duration timeout) {
        return takeAllAsync(QuerySet.of(query), limit, timeout, taken -> taken);
    }

    @Override
    public <T> CompletableFuture<List<T>> takeAllAsync(
            Collection<? extends Query<? extends T>> queries, long limit, Duration timeout) {
        return takeAllAsync(QuerySet.<T>of(queries), limit, timeout, taken -> taken);
    }

    private <T, R> CompletableFuture<R> takeAllAsync(
            QuerySet<T> queries, long limit, Duration timeout, Function<List<T>, R> outcome) {
        long millis = millis(timeout);
        JiniDurations.limit(limit);
        return matchFuture(
                client -> client.takeAllCall(queries.templates(), millis, limit, transaction)
                        .guardedBy(space.guards())
                        .revocable(true)
                        .start(),
                (match, found) -> TakenEntries.receive(match, transaction, found, queries::unpackWhole)
                        .thenApply(outcome),
                outcome.apply(new ArrayList<>()));
    }

    @Override
    public <T> Stream<T> contents(Query<T> query) {
        return contents(QuerySet.of(query));
    }

    @Override
    public <T> Stream<T> contents(Collection<? extends Query<? extends T>> queries) {
        return contents(QuerySet.<T>of(queries));
    }

    private <T> Stream<T> contents(QuerySet<T> queries) {
        UnaryOperator<Stream<PackedEntry>> order = ContentsOrder.of(queries.templates());
        MatchSetPager open =
                await(client().contentsPacked(queries.templates(), CONTENTS_LEASE_MILLIS, Long.MAX_VALUE, transaction));
        MemoryOrder.acquire();
        return order.apply(ContentsStream.of(new RemoteMatchSet(standard(), open)))
                .map(queries::unpack);
    }

    // listening

    @Override
    public <T> Watch watch(Query<T> query, Listener<? super T> listener) {
        return watch(QuerySet.of(query), listener);
    }

    @Override
    public <T> Watch watch(Collection<? extends Query<? extends T>> queries, Listener<? super T> listener) {
        return watch(QuerySet.<T>of(queries), listener);
    }

    private <T> Watch watch(QuerySet<T> queries, Listener<? super T> listener) {
        SpaceClient client = client();
        var receiver = new TypedListenerAdapter<T>(queries, listener, client);
        SpaceLease lease = await(client.registerPacked(
                        EventKind.VISIBLE, queries.templates(), Long.MAX_VALUE, receiver, transaction))
                .lease();
        return () -> {
            lease.cancelAsync();
            receiver.close();
        };
    }

    @Override
    public <T> Flow.Publisher<T> publisher(Query<T> query) {
        return publisher(QuerySet.of(query));
    }

    @Override
    public <T> Flow.Publisher<T> publisher(Collection<? extends Query<? extends T>> queries) {
        return publisher(QuerySet.<T>of(queries));
    }

    private <T> Flow.Publisher<T> publisher(QuerySet<T> queries) {
        return subscriber -> WatchPublisher.subscribe(listener -> watch(queries, listener), subscriber);
    }

    // transactions

    @Override
    public TypedTransaction begin(Duration lease) {
        long millis = transactionLease(lease);
        RemoteSpace at = standard();
        SpaceClient client = clientOf(at);
        return new RemoteTypedTransaction(
                at, client, await(client.transactions().beginInSession(millis)));
    }

    @Override
    public CompletableFuture<TypedTransaction> beginAsync(Duration lease) {
        long millis = transactionLease(lease);
        RemoteSpace at = standard();
        return callAsync(
                at,
                client -> client.transactions()
                        .beginInSession(millis)
                        .thenApply(number -> new RemoteTypedTransaction(at, client, number)));
    }

    private long transactionLease(Duration lease) {
        if (transaction != 0) {
            throw new IllegalStateException("this view of the space already belongs to a transaction;"
                    + " nested transactions are not supported. Call begin on the space itself");
        }
        return lease(lease);
    }

    // waiting

    SpaceClient client() {
        return clientOf(standard());
    }

    private static SpaceClient clientOf(RemoteSpace at) {
        try {
            return at.client();
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e);
        }
    }

    static <T> T await(CompletableFuture<T> future) {
        try {
            return BlockingCalls.await(future);
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e.getCause() == null ? e : e.getCause());
        }
    }

    static <T> Optional<T> await(PendingMatch<T> match) throws InterruptedException {
        try {
            return BlockingCalls.await(match);
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e.getCause() == null ? e : e.getCause());
        }
    }

    private <T> CompletableFuture<T> callAsync(Function<SpaceClient, CompletableFuture<T>> request) {
        return callAsync(standard(), request);
    }

    private static <T> CompletableFuture<T> callAsync(
            RemoteSpace at, Function<SpaceClient, CompletableFuture<T>> request) {
        try {
            return typed(request.apply(clientOf(at)));
        } catch (GridUnavailable e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns an equivalent future that fails with the exceptions of the typed API. */
    static <T> CompletableFuture<T> typed(CompletableFuture<T> answer) {
        var result = new CompletableFuture<T>();
        OrderedCallbacks.whenComplete(answer, (value, problem) -> {
            if (problem == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(TypedExceptionTranslator.translate(problem));
            }
        });
        return result;
    }

    private <F, T> CompletableFuture<T> matchFuture(
            Function<SpaceClient, PendingMatch<F>> request,
            BiFunction<PendingMatch<F>, F, CompletableFuture<T>> unpacking,
            T nothing) {
        PendingMatch<F> match;
        try {
            match = request.apply(client());
        } catch (GridUnavailable e) {
            return CompletableFuture.failedFuture(e);
        }
        var result = new MatchFuture<T>(match);
        OrderedCallbacks.whenComplete(match.future(), (found, problem) -> {
            if (problem != null) {
                result.completeExceptionally(TypedExceptionTranslator.translate(problem));
            } else if (found.isEmpty()) {
                result.completeWithNoMatch(nothing);
            } else if (result.reserve()) {
                unpacking.apply(match, found.get()).whenComplete(result::deliver);
            } else {
                TakenEntries.decline(match, transaction);
            }
        });
        return result;
    }

    static void requireUninterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Override
    public String toString() {
        return space + (transaction == 0 ? "" : " under a transaction");
    }
}
