package org.gridspace.client;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.codec.EntryCodec;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.ExitDrain;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * The process-wide registry of clients, with one shared client per space and identity. All proxies that have the same
 * identity use the same connection and session, however many were looked up or deserialized.
 * When the JVM exits, every open client is closed
 * gracefully, so that the entries that the program took last do not return to the space. Thread-safe.
 */
@Internal
public final class SpaceClients {
    private static final long EXIT_MILLIS = 1000;
    private static final Map<Key, SharedClientHolder> SHARED = new ConcurrentHashMap<>();
    private static final Map<LocksKey, SpaceLocks> LOCKS = new ConcurrentHashMap<>();
    private static final Set<SpaceClient> OPEN = ConcurrentHashMap.newKeySet();
    private static final Set<Supplier<CompletableFuture<?>>> EXIT_ACTIONS = ConcurrentHashMap.newKeySet();
    private static final Set<Runnable> EXIT_DELAYS = ConcurrentHashMap.newKeySet();
    private static volatile boolean shuttingDown;

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(SpaceClients::closeAll, "gridspace-client-exit"));
        } catch (IllegalStateException e) {
            // The JVM is already shutting down; clients that connect now are not closed gracefully.
            OPEN.clear();
        }
    }

    private SpaceClients() {}

    /** Identifies a shared client. */
    private record Key(String host, int port, UUID spaceId, Identity identity) {
        Key(SpaceAddress address, Identity identity) {
            this(address.host(), address.port(), address.spaceId(), identity);
        }
    }

    private record LocksKey(UUID spaceId, Identity identity) {}

    /** Holds one shared client. Connecting blocks only the threads that need the same client. */
    private static final class SharedClientHolder {
        private volatile @Nullable SpaceClient client;

        SpaceClient connected(SpaceAddress address, Identity identity) throws IOException {
            SpaceClient present = client;
            return present == null || present.isClosed() ? connect(address, identity) : present;
        }

        @Nullable
        SpaceClient present() {
            return client;
        }

        private synchronized SpaceClient connect(SpaceAddress address, Identity identity) throws IOException {
            SpaceClient present = client;
            if (present == null || present.isClosed()) {
                present = SpaceClient.connect(address, identity);
                client = present;
            }
            return present;
        }

        boolean holds(SpaceClient other) {
            return client == other;
        }
    }

    /**
     * Returns an identity's shared client for a space, connecting first if there is none. The client is closed when
     * the JVM exits or by {@link SpaceClient#close}, after which the next call creates a new one.
     *
     * @throws java.rmi.ConnectException if there is no client yet and the space is unreachable
     */
    public static SpaceClient shared(SpaceAddress address, Identity identity) throws IOException {
        return SHARED.computeIfAbsent(new Key(address, identity), key -> new SharedClientHolder())
                .connected(address, identity);
    }

    /** Returns the typed API for the space and the identity of a tool's client. It uses their shared client. */
    public static TypedSpace typed(SpaceClient client) {
        return new RemoteSpace(client.address(), null, client.identity()).typed();
    }

    /** Limits, pauses or resumes a class for a tool that has only its name. See {@link ClaimRequest.Throttle}. */
    public static void throttle(
            SpaceClient client, String className, ClaimRequest.Throttle.Kind kind, int claims, long periodMillis) {
        new ClaimOperations(typed(client)).throttle(className, kind, claims, periodMillis);
    }

    /**
     * Makes the entries of a class name and its subclasses due that wait for a retry.
     *
     * @return their number
     */
    public static long retry(TypedSpace space, String className) {
        return new ClaimOperations(space).retry(className);
    }

    /** Makes the matching delayed entries due or dead, and returns their number. See {@link ClaimRequest.EndDelay}. */
    public static long endDelays(TypedSpace space, Query<?> query, ClaimRequest.EndDelay.Kind kind) {
        return new ClaimOperations(space).endDelays(query, kind);
    }

    /** Makes a schedule due once now, unless it already is. Its later times stay. Returns false if there is no such schedule. */
    public static boolean runSchedule(TypedSpace space, String name) {
        return new NamedSchedule(space, name).runNow();
    }

    /** Returns the shared client that has the default credentials of the process. */
    public static SpaceClient shared(SpaceAddress address) throws IOException {
        return shared(address, ProcessCredentials.identity());
    }

    /** Returns options with which a consumer gives up after {@code gridspace.timeout.space-outage}. */
    public static ConsumeOptions withOutageLimit(ConsumeOptions options) {
        return options.withOutageLimit();
    }

    /**
     * Starts a consumer whose handler runs elsewhere. This is how an executor implements {@code consume}.
     *
     * @param running a thread-safe collection, which holds the consumer until it has ended
     */
    public static <T> EntryConsumer consume(
            TypedSpace space,
            Query<T> query,
            ConsumeOptions options,
            HandlerRunner<T> runner,
            Collection<EntryConsumer> running) {
        var consumer = new ConsumerCore<>(space, query, options, runner);
        if (options.outlastsOutages()) {
            runner.outlastOutages();
        }
        EntryConsumer started = consumer.start();
        running.add(started);
        var unused = consumer.ended().thenRun(() -> running.remove(started));
        return started;
    }

    /** Returns the consumers of this process that claim entries in a space. */
    public static List<EntryConsumer> consumersOf(UUID spaceId) {
        return List.copyOf(ClaimSource.consumersOf(spaceId));
    }

    /** Counts the available entries that no consumer of this process can find, by the name of their class. */
    public static CompletableFuture<Map<String, Long>> dueWithoutConsumer(SpaceClient client) {
        return new StrandedEntries(client, client.version()).dueWithoutConsumer();
    }

    /** Ends consumers as the JVM's exit does, and waits for at most their grace period. A handler that calls it does not wait. */
    public static void drain(Collection<EntryConsumer> consumers) {
        if (RunningAttempt.ofThisThread() == null) {
            consumers.stream()
                    .map(consumer -> CompletableFuture.runAsync(
                            consumer instanceof ConsumerCore<?> core && !ExitDrain.isExiting()
                                    ? core::drain
                                    : consumer::close,
                            task -> DaemonThreads.start("gridspace-drain", task)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /**
     * Returns a query for a tool that has no entry classes.
     *
     * @param decoder converts each match; if it throws {@code EntryUnusable} in a consumer, the attempt fails with that message
     */
    public static <T> Query<T> query(PackedTemplate template, Class<T> type, Function<PackedEntry, T> decoder) {
        return new Query<>(template, type, decoder);
    }

    /**
     * Returns a write as bytes, for an outbox.
     *
     * @param nowMillis the time of day from which its delay counts
     * @throws IllegalArgumentException if the entry is invalid or too large
     */
    public static byte[] storeWrite(Write write, long nowMillis) {
        return StoredCallCodec.encode(write, nowMillis);
    }

    /** Returns the removal of a query's matches as bytes, for an outbox. */
    public static byte[] storeRemoval(Query<?> query) {
        return StoredCallCodec.encode(query);
    }

    /**
     * Returns the {@link Write}, or the {@link Query} of the removal, that was stored. Neither needs its entry class.
     *
     * @throws IllegalArgumentException if the bytes are damaged
     */
    public static Object restoreCall(byte[] stored, long nowMillis) {
        return StoredCallCodec.decode(stored, nowMillis);
    }

    /** Returns the class of a query in packed form. */
    public static EntryType typeOf(Query<?> query) {
        return query.template().entry().type();
    }

    /** Returns the classes whose entries decide whether a write is skipped. */
    public static List<EntryType> typesOfConditions(Write write) {
        return write.conditions().stream()
                .map(each -> each.template().entry().type())
                .toList();
    }

    /** Returns whether a failure is the refusal of a request that can never succeed. */
    public static boolean isInvalidRequest(Throwable failure) {
        return RequestRefused.isInvalid(failure);
    }

    /**
     * Returns the options for a consumer whose handler returns something other than entries.
     *
     * @param reviewer gets each verdict in the consuming program, and returns the one that takes effect. The results of that
     *     verdict are packed entries, or {@linkplain Write writes} of such
     */
    public static ResultOptions reviewing(ResultOptions options, UnaryOperator<Verdict> reviewer) {
        return options.reviewedBy(reviewer);
    }

    /** Returns an identity's view of the locks of a space. */
    static SpaceLocks locks(SpaceAddress address, Identity identity) {
        return LOCKS.computeIfAbsent(
                new LocksKey(address.spaceId(), identity),
                key -> new SpaceLocks(() -> BlockingCalls.shared(address, identity)));
    }

    /** Returns an identity's shared client for a space, or null if there currently is none. */
    static @Nullable SpaceClient sharedIfAny(SpaceAddress address, Identity identity) {
        SharedClientHolder shared = SHARED.get(new Key(address, identity));
        return shared == null ? null : shared.present();
    }

    /**
     * Removes the clients of a space from the registry without closing them. The simulation calls this when the
     * simulated machines on which they ran are gone.
     */
    public static void forget(UUID spaceId) {
        LOCKS.keySet().removeIf(key -> key.spaceId.equals(spaceId));
        SHARED.keySet().removeIf(key -> key.spaceId.equals(spaceId));
    }

    /**
     * Returns the codec that all clients share, so that a class that the program has used as an entry stays readable
     * across connections.
     */
    static EntryCodec codec() {
        return Query.CODEC;
    }

    static void opened(SpaceClient client) {
        if (client.environment().isReal()) { // a simulated client stops with its simulated machine
            OPEN.add(client);
        }
    }

    static void closed(SpaceClient client) {
        OPEN.remove(client);
        SHARED.values().removeIf(shared -> shared.holds(client));
    }

    /**
     * Briefly blocks a thread whose call failed because its client was closed during JVM shutdown. The thread then ends
     * with the JVM instead of reporting a spurious error. The delay is bounded, because one of the program's shutdown
     * hooks may be waiting for the thread.
     */
    static void awaitExit() {
        if (shuttingDown) {
            try {
                TimeUnit.MILLISECONDS.sleep(2 * EXIT_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Registers an action that runs when the JVM exits, after the {@link ExitDrain} and while the clients are still open.
     * The JVM waits up to a second
     * for the futures of all actions.
     */
    public static void addExitAction(Supplier<CompletableFuture<?>> action) {
        EXIT_ACTIONS.add(action);
    }

    /** Removes an action that {@link #addExitAction} has registered. */
    public static void removeExitAction(Supplier<CompletableFuture<?>> action) {
        EXIT_ACTIONS.remove(action);
    }

    /**
     * Keeps the clients of an exiting JVM open after the {@link ExitDrain}, until {@code wait} returns.
     *
     * @return the action that removes the delay
     */
    public static Runnable delayExit(Runnable wait) {
        EXIT_DELAYS.add(wait);
        return () -> EXIT_DELAYS.remove(wait);
    }

    /** An action may block, for example on a full pipe, so each one gets a thread that the JVM does not wait for. */
    private static void runExitActions() {
        Executor threads = action -> DaemonThreads.start("gridspace-exit-action", action);
        CompletableFuture.allOf(EXIT_ACTIONS.stream()
                        .map(action ->
                                CompletableFuture.supplyAsync(action, threads).thenCompose(started -> started))
                        .toArray(CompletableFuture[]::new))
                .orTimeout(EXIT_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> null) // what remains in the space expires
                .join();
    }

    private static void closeAll() {
        ExitDrain.await();
        EXIT_DELAYS.forEach(Runnable::run);
        shuttingDown = true;
        if (!EXIT_ACTIONS.isEmpty()) {
            runExitActions();
        }
        Set<SpaceClient> closing = Set.copyOf(OPEN);
        closing.forEach(SpaceClient::beginClose);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(EXIT_MILLIS);
        for (SpaceClient client : closing) {
            client.awaitClosed(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
        }
    }
}
