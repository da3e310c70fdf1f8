package org.gridspace.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jini.space.JavaSpace;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.consumer.ThreadRunner;
import org.gridspace.wire.ClaimRequest;

/**
 * A type-safe API for a space, with records as entries, {@link Query queries} with comparisons, {@link Optional},
 * {@link Duration} and asynchronous operations. It accesses the same space as the standard
 * {@link net.jini.space.JavaSpace05} API and gives the same guarantees. Entries written through one API are visible
 * through the other, except that the standard API reports records as unusable because they do not implement
 * {@code Entry}. Thread-safe.
 *
 * <pre>{@code
 * record Order(String customer, String state, int amount) {}
 *
 * TypedSpace space = TypedSpace.of(grid.space());
 * space.write(new Order("ada", "open", 120), Duration.ofMinutes(5));
 * Query<Order> open = Query.of(Order.class).where("state").is("open");
 * Optional<Order> one = space.take(open.where("amount").atLeast(100), Duration.ofSeconds(10));
 * CompletableFuture<Optional<Order>> later = space.takeAsync(open, TypedSpace.FOREVER);
 * }</pre>
 *
 * <p><b>Entries</b> are records, or instances of classes that follow the rules of {@link net.jini.core.entry.Entry}.
 * The fields of a record entry are its components, which may be primitive.
 *
 * <p><b>Multiple queries</b> can be passed to one call and may have different classes. An entry that matches more than
 * one of them is returned only once. A call accepts 1 to 1,024 queries; an empty collection causes an
 * {@link IllegalArgumentException}. The result type is a common supertype of the queries' classes:
 *
 * <pre>{@code
 * Optional<Record> next = space.takeAny(List.of(Query.of(Stop.class), open), TypedSpace.FOREVER);
 * }</pre>
 *
 * <p><b>Durations</b> are rounded up to whole milliseconds. A negative duration causes an
 * {@link IllegalArgumentException}. A duration longer than 292 million years is treated as {@link #FOREVER}.
 *
 * <p><b>Failures</b> are subclasses of {@link org.gridspace.failure.GridException}. Blocking methods throw them, and
 * asynchronous methods complete their futures with them:
 *
 * <ul>
 *   <li>{@code GridUnavailable}: the space was unreachable, and the operation had no effect.
 *   <li>{@code SessionLost}: the outcome of the operation is unknown.
 *   <li>{@code TransactionEnded}: the transaction is no longer active.
 *   <li>{@code RequestDenied}: the request exceeded one of the space's limits.
 *   <li>{@code EntryUnusable}: an entry that was found cannot be unpacked in this process. A take makes such an entry dead,
 *       and {@code takeAll} throws only if it has no other entry to return.
 * </ul>
 *
 * <p>An invalid argument causes the call itself to throw {@code IllegalArgumentException}, even in asynchronous
 * methods.
 *
 * <p><b>Futures</b> are completed on a thread that reads the replies for many callers, so dependent stages must not
 * block. Use the {@code …Async} methods of {@link CompletableFuture} for stages that do. Cancelling a future that is
 * waiting for an entry withdraws the request from the space. The future becomes cancelled when the space confirms the
 * withdrawal, or completes with the entry if one was found first, so no entry is lost.
 */
@PublicApi
public interface TypedSpace {
    /** An unlimited timeout or lease duration. */
    Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    /**
     * Returns the typed API of a space.
     *
     * @param space a Gridspace space proxy
     * @throws IllegalArgumentException if {@code space} is not a {@link RemoteSpace}
     */
    static TypedSpace of(JavaSpace space) {
        if (space instanceof RemoteSpace remote) {
            return new RemoteTypedSpace(remote, 0);
        }
        throw new IllegalArgumentException("not a Gridspace space: " + space
                + "; pass the proxy from Grid.space() or from a tracker, without a wrapper");
    }

    /**
     * Returns the standard JavaSpaces API of the same space. The result is not bound to this view's transaction, if
     * any.
     */
    RemoteSpace standard();

    /**
     * Writes an entry to the space.
     *
     * @param entry a record or an {@code Entry}
     * @param lease the maximum time for which the entry stays in the space; must be positive
     * @return the entry's lease, which can be renewed to keep the entry longer or cancelled to remove it
     */
    SpaceLease write(Object entry, Duration lease);

    /** Asynchronous version of {@link #write}. The caller may modify the entry as soon as this method returns. */
    CompletableFuture<SpaceLease> writeAsync(Object entry, Duration lease);

    /**
     * Writes several entries atomically: either all of them are written or none.
     *
     * @param entries the entries to write; at least one
     * @param lease the maximum time for which each entry stays in the space; must be positive
     * @return the leases, in the same order as the entries
     */
    List<SpaceLease> writeAll(Collection<?> entries, Duration lease);

    /** Asynchronous version of {@link #writeAll}. */
    CompletableFuture<List<SpaceLease>> writeAllAsync(Collection<?> entries, Duration lease);

    /**
     * Returns a copy of a matching entry without removing it, waiting for one if necessary.
     *
     * @param query selects the entry
     * @param timeout the maximum time to wait, or zero not to wait
     * @return the entry, or empty if none matched in time
     * @throws InterruptedException if the thread is interrupted before an entry is found
     */
    <T> Optional<T> read(Query<T> query, Duration timeout) throws InterruptedException;

    /** Asynchronous version of {@link #read}. */
    <T> CompletableFuture<Optional<T>> readAsync(Query<T> query, Duration timeout);

    /**
     * Removes and returns a matching entry, waiting for one if necessary. Entries of one class are taken in the order
     * in which they were written.
     *
     * @param query selects the entry
     * @param timeout the maximum time to wait, or zero not to wait
     * @return the entry, or empty if none matched in time
     * @throws InterruptedException if the thread is interrupted while waiting; nothing is taken in that case
     */
    <T> Optional<T> take(Query<T> query, Duration timeout) throws InterruptedException;

    /** Asynchronous version of {@link #take}. */
    <T> CompletableFuture<Optional<T>> takeAsync(Query<T> query, Duration timeout);

    /**
     * Returns a copy of a matching entry if one exists. Waits only while all matching entries are locked by other
     * transactions, which includes their uncommitted writes, or wait for a retry after a failed claim. See
     * {@code readIfExists} in the JavaSpaces Specification, JS.2.3.
     *
     * @param query selects the entry
     * @param timeout the maximum time to wait, or zero not to wait
     * @return the entry, or empty if nothing matches or all matches were still locked at the timeout
     * @throws InterruptedException if the thread is interrupted before an entry is found
     */
    <T> Optional<T> readIfExists(Query<T> query, Duration timeout) throws InterruptedException;

    /** Asynchronous version of {@link #readIfExists}. */
    <T> CompletableFuture<Optional<T>> readIfExistsAsync(Query<T> query, Duration timeout);

    /**
     * Removes and returns a matching entry if one exists. Waits like {@link #readIfExists}, and also while the matching
     * entries are read-locked by other transactions. See {@code takeIfExists} in the JavaSpaces Specification, JS.2.4.
     *
     * @param query selects the entry
     * @param timeout the maximum time to wait, or zero not to wait
     * @return the entry, or empty if nothing matches or all matches were still locked at the timeout
     * @throws InterruptedException if the thread is interrupted while waiting; nothing is taken in that case
     */
    <T> Optional<T> takeIfExists(Query<T> query, Duration timeout) throws InterruptedException;

    /** Asynchronous version of {@link #takeIfExists}. */
    <T> CompletableFuture<Optional<T>> takeIfExistsAsync(Query<T> query, Duration timeout);

    /**
     * Removes and returns an entry that matches any of several queries, waiting for one if necessary.
     *
     * @param queries 1 to 1,024 queries
     * @param timeout the maximum time to wait, or zero not to wait
     * @return the entry, or empty if none matched in time
     * @throws InterruptedException if the thread is interrupted while waiting; nothing is taken in that case
     */
    <T> Optional<T> takeAny(Collection<? extends Query<? extends T>> queries, Duration timeout)
            throws InterruptedException;

    /** Asynchronous version of {@link #takeAny}. */
    <T> CompletableFuture<Optional<T>> takeAnyAsync(Collection<? extends Query<? extends T>> queries, Duration timeout);

    /**
     * Removes and returns several matching entries. Waits only for the first entry, and takes the other matches that
     * are available at that moment along with it.
     *
     * @param query selects the entries
     * @param limit the maximum number of entries, at least 1; fewer may be returned if the entries are large
     * @param timeout the maximum time to wait, or zero not to wait
     * @return a modifiable list, which is empty if nothing matched in time
     * @throws InterruptedException if the thread is interrupted while waiting; nothing is taken in that case
     */
    <T> List<T> takeAll(Query<T> query, long limit, Duration timeout) throws InterruptedException;

    /** Like {@link #takeAll(Query, long, Duration)}, for entries that match any of several queries. */
    <T> List<T> takeAll(Collection<? extends Query<? extends T>> queries, long limit, Duration timeout)
            throws InterruptedException;

    /** Asynchronous version of {@link #takeAll(Query, long, Duration)}. */
    <T> CompletableFuture<List<T>> takeAllAsync(Query<T> query, long limit, Duration timeout);

    /** Asynchronous version of {@link #takeAll(Collection, long, Duration)}. */
    <T> CompletableFuture<List<T>> takeAllAsync(
            Collection<? extends Query<? extends T>> queries, long limit, Duration timeout);

    /**
     * Returns a stream of the matching entries that are currently in the space. Entries are fetched in pages as the
     * stream is consumed, which must happen within one hour. Close the stream unless it is consumed completely. Under a
     * transaction, every entry that is consumed is locked.
     *
     * <p>The oldest entry comes first. With {@link Query#orderBy}, consuming the first entry fetches all of them into
     * this program's memory, and under a transaction locks them, in order to sort them.
     */
    <T> Stream<T> contents(Query<T> query);

    /**
     * Like {@link #contents(Query)}, for entries that match any of several queries. Each entry appears once.
     *
     * @throws IllegalArgumentException if one of several queries uses {@link Query#orderBy}
     */
    <T> Stream<T> contents(Collection<? extends Query<? extends T>> queries);

    /**
     * Calls a listener for each matching entry that becomes visible from now on, because it is written, committed, or
     * released by a transaction. The listener is called for one entry at a time, in order, on a thread that it may
     * block. That is the order in which the entries became visible, even with {@link Query#orderBy}.
     *
     * @param query selects the entries
     * @param listener receives the entries
     * @return a handle that stops the notifications when it is closed
     */
    <T> Watch watch(Query<T> query, Listener<? super T> listener);

    /**
     * Like {@link #watch(Query, Listener)}, for entries that match any of several queries. The listener is called once
     * per entry.
     */
    <T> Watch watch(Collection<? extends Query<? extends T>> queries, Listener<? super T> listener);

    /**
     * Returns a publisher of the entries that {@link #watch(Query, Listener)} would report. Each subscriber receives
     * the entries that become visible after it subscribes. A subscriber that falls more than 8,192 entries behind is
     * terminated with an {@link IllegalStateException}, so it never delays others.
     */
    <T> Flow.Publisher<T> publisher(Query<T> query);

    /** Like {@link #publisher(Query)}, for entries that match any of several queries. */
    <T> Flow.Publisher<T> publisher(Collection<? extends Query<? extends T>> queries);

    /**
     * Writes an entry that is absent until a delay has passed. The space keeps the delay, so it survives this program.
     *
     * @param lease the maximum time for which the entry stays in the space after the delay; must be positive
     * @return the entry's lease; during the delay, cancelling it removes the entry, and a renewal counts from the
     *     delay's end
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default SpaceLease writeAfter(Object entry, Duration delay, Duration lease) {
        return new ClaimOperations(this).writeAfter(entry, delay, lease);
    }

    /**
     * Writes an entry with a delay, a lease or conditions.
     *
     * @return false if the write was skipped
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default boolean write(Write write) {
        return writeAll(List.of(write)).get(0);
    }

    /**
     * Performs up to 65,536 writes in one atomic step. The conditions of each write see the earlier ones.
     *
     * @return for each write, false if it was skipped
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default List<Boolean> writeAll(Collection<Write> writes) {
        return new ClaimOperations(this).writeAll(writes);
    }

    /**
     * Removes the matching entries that are ready or delayed, without reading them. Entries that a claim or a transaction
     * has locked stay, as do dead ones. Each 4,096 entries are one atomic step.
     *
     * @return the number of removed entries
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default long remove(Query<?> query) {
        return new ClaimOperations(this).remove(query);
    }

    /**
     * Counts the matching entries in each state, without reading them.
     *
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default Counts count(Query<?> query) {
        return new ClaimOperations(this).count(query);
    }

    /**
     * Limits the claims of a class and its subclasses, for all consumers together, until {@link #unlimit}. After a quiet period,
     * that many claims succeed at once; further ones are spread evenly. Plain takes ignore the limit. Setting the same limit
     * again changes nothing.
     *
     * @param claims the number of claims per period, 1 to 10,000,000; each attempt is a claim
     * @param period 1 ms to 366 days
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default void limit(Class<?> type, int claims, Duration period) {
        new ClaimOperations(this).limit(ClaimOperations.nameOf(type), claims, period);
    }

    /** Removes the {@linkplain #limit limit} of a class, if it has one. */
    default void unlimit(Class<?> type) {
        new ClaimOperations(this).throttle(ClaimOperations.nameOf(type), ClaimRequest.Throttle.Kind.LIMIT, 0, 0);
    }

    /**
     * Stops all further claims of a class and its subclasses, until {@link #resume}. Entries that have been claimed are still
     * handled. Writes, reads and plain takes go on.
     *
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default void pause(Class<?> type) {
        new ClaimOperations(this).throttle(ClaimOperations.nameOf(type), ClaimRequest.Throttle.Kind.PAUSE, 0, 0);
    }

    /** Ends the {@linkplain #pause pause} of a class. Its limit stays. */
    default void resume(Class<?> type) {
        new ClaimOperations(this).throttle(ClaimOperations.nameOf(type), ClaimRequest.Throttle.Kind.RESUME, 0, 0);
    }

    /**
     * Declares a schedule, and starts to write one entry for each of its due times. Any number of programs may do so with the same
     * name; the latest different declaration decides the times. If none of them was running, one entry is written for the latest
     * missed time. The schedule stays in the space until {@link #unschedule}.
     *
     * <pre>{@code
     * space.schedule("nightly", Schedule.cron("0 2 * * *", zone), due -> new Report(due));
     * }</pre>
     *
     * @param name 1 to {@value Schedule#MAX_NAME_LENGTH} characters
     * @param entry returns the entry or the {@link Write} for a due time; it may run more than once, and is retried if it throws
     * @return the consumer that writes the entries; closing it ends only this program's part
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default EntryConsumer schedule(String name, Schedule schedule, Function<? super Instant, ?> entry) {
        return new NamedSchedule(this, name).start(schedule, entry);
    }

    /**
     * Removes a {@linkplain #schedule schedule} for all programs. Waits while one of them is writing its entry.
     *
     * @return false if the space has no such schedule
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default boolean unschedule(String name) {
        return new NamedSchedule(this, name).remove();
    }

    /**
     * Reserves a matching entry for one attempt, waiting for one if necessary. An entry that this process cannot deserialize
     * counts as a failed attempt, and is skipped.
     *
     * <pre>{@code
     * try (Claim<Order> claim = space.claim(open, Retry.attempts(5), TypedSpace.FOREVER).orElseThrow()) {
     *   claim.commit(List.of(ship(claim.entry())));
     * }
     * }</pre>
     *
     * @param retry determines what becomes of the entry if this attempt fails
     * @param timeout the maximum time to wait, or zero not to wait
     * @return the claim, or empty if no entry matched in time
     * @throws InterruptedException if the thread is interrupted while waiting; nothing is claimed in that case
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default <T> Optional<Claim<T>> claim(Query<T> query, Retry retry, Duration timeout) throws InterruptedException {
        return new ClaimOperations(this).claim(query, retry, timeout);
    }

    /** Like {@link #consume(Query, Retry, ResultOptions, int, EntryHandler)}, with {@link Retry#DEFAULT} and results that never expire. */
    default <T> EntryConsumer consume(Query<T> query, int threads, EntryHandler<? super T> handler) {
        return consume(query, Retry.DEFAULT, threads, handler);
    }

    /** Like {@link #consume(Query, Retry, ResultOptions, int, EntryHandler)}, with results that never expire. */
    default <T> EntryConsumer consume(Query<T> query, Retry retry, int threads, EntryHandler<? super T> handler) {
        return consume(query, retry, ResultOptions.DEFAULT, threads, handler);
    }

    /**
     * Like {@link #consume(Query, ConsumeOptions, EntryHandler)}, with these settings and the defaults for all others.
     *
     * @param threads the number of entries that are handled at the same time
     */
    default <T> EntryConsumer consume(
            Query<T> query, Retry retry, ResultOptions results, int threads, EntryHandler<? super T> handler) {
        ConsumeOptions options = ConsumeOptions.builder()
                .retry(retry)
                .results(results)
                .threads(threads)
                .build();
        return consume(query, options, handler);
    }

    /**
     * Starts to pass each matching entry to a handler, on threads of this program and without a sandbox. The entry is replaced
     * atomically by those that the handler returns. If the handler throws or the program crashes, the entry is retried.
     * {@code GridExecutor.consume} runs the handler in the sandboxes of workers instead.
     *
     * @return the running consumer
     * @throws IllegalStateException if this view belongs to a transaction
     */
    default <T> EntryConsumer consume(Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        Objects.requireNonNull(handler, "handler must not be null");
        int threads =
                Objects.requireNonNull(options, "options must not be null").threads();
        return new ConsumerCore<>(this, query, options, new ThreadRunner<T>(handler::handle, threads)).start();
    }

    /**
     * Returns the matching dead entries, oldest first even with {@link Query#orderBy}. They are fetched in pages as the
     * stream is consumed. The stream includes entries that this process cannot deserialize, for which only
     * {@link DeadEntry#entry} fails.
     */
    default <T> Stream<DeadEntry<T>> dead(Query<T> query) {
        return new ClaimOperations(this).dead(query);
    }

    /** Makes the matching dead entries available again, with all their attempts, and returns their number. */
    default long revive(Query<?> query) {
        return new ClaimOperations(this).revive(query, false);
    }

    /** Removes the matching dead entries, and returns their number. */
    default long removeDead(Query<?> query) {
        return new ClaimOperations(this).revive(query, true);
    }

    /**
     * Begins a transaction.
     *
     * <pre>{@code
     * try (TypedTransaction transaction = space.begin(Duration.ofSeconds(30))) {
     *   TypedSpace inside = transaction.space();
     *   Order order = inside.take(open, Duration.ofSeconds(10)).orElseThrow();
     *   inside.write(order.shipped(), TypedSpace.FOREVER);
     *   transaction.commit();
     * }
     * }</pre>
     *
     * @param lease the maximum duration of the transaction; must be positive
     * @return the new transaction
     * @throws IllegalStateException if this view already belongs to a transaction
     */
    TypedTransaction begin(Duration lease);

    /** Asynchronous version of {@link #begin}. */
    CompletableFuture<TypedTransaction> beginAsync(Duration lease);

    /**
     * Receives the entries that a watch reports.
     *
     * @param <T> the class of the entries
     */
    @FunctionalInterface
    interface Listener<T> {
        /** Called when a matching entry has become visible. Exceptions thrown by this method are logged. */
        void found(T entry);

        /**
         * Called when notifications were dropped because too many were undelivered. The entries themselves are not removed
         * from the space. By default, the watch {@linkplain Watch#close fails}.
         *
         * @param entries the number of entries that were not reported
         */
        default void missed(long entries) {
            throw new IllegalStateException(
                    "the listener has missed " + entries + " entries that arrived faster than it"
                            + " handled them; use a consumer, or override Listener.missed to continue after such a gap");
        }

        /**
         * Called when the watch has ended because the space no longer knows it or is gone. Not called when the watch is
         * closed by the program. By default, the watch {@linkplain Watch#close fails}.
         *
         * @param reason the reason why the watch ended
         */
        default void ended(RuntimeException reason) {
            throw reason;
        }
    }

    /** A handle for an active listener registration. Thread-safe. */
    interface Watch extends AutoCloseable {
        /**
         * Stops the notifications without waiting. No new calls to the listener start, but one in progress may finish.
         *
         * @throws RuntimeException the exception of {@link Listener#missed} or {@link Listener#ended}, if one has thrown.
         *     The watch has then already stopped, and has logged an error
         */
        @Override
        void close();
    }
}
