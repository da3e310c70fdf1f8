package org.gridspace.client;

import java.io.IOException;
import java.rmi.ConnectException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.BatchArguments;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.heap.HeapCall;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.client.session.ClientEnvironment;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.client.session.SessionSettings;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.TypeCount;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous client of one space, with one connection and one session. Requests are pipelined. If the connection
 * breaks, the client reconnects and resends unanswered requests; each takes effect once. After a session ends, the next
 * request opens a new one. A client that has event registrations opens the new session without waiting for a request.
 * Writes block while more than 16 MiB of entries are in flight. Thread-safe.
 *
 * <p>Futures are completed on the thread that reads replies: the client's own thread, or one that is waiting in a call
 * to this client. Dependent stages must therefore not block, and entry constructors must not call the space during
 * unpacking. Futures fail with
 *
 * <ul>
 *   <li>{@link ConnectException} if the request was never sent, so it had no effect and can be retried;
 *   <li>{@link org.gridspace.failure.SessionLost} if the session ended before the outcome was known;
 *   <li>{@link RequestRefused} if the space refused the request, which had no effect;
 *   <li>{@link UnreadEntry}, if an entry cannot be unpacked. The exception holds the entry, which a plain take has
 *       still removed from the space.
 * </ul>
 */
@Internal
public final class SpaceClient implements AutoCloseable {
    private static final long CLOSE_MILLIS = 2000;

    private final SpaceAddress address;
    private final SessionSettings access;
    private final EntryCodec codec;
    private final TransactionCalls transactions = new TransactionCalls(this);
    private final BlobClient blobClient = new BlobClient(() -> opened().openChunkConnection());
    private volatile Session session;
    private volatile boolean closed;

    private SpaceClient(SpaceAddress address, ClientConfig config, Identity identity) {
        this.address = address;
        this.access = SessionSettings.to(address.endpoints(), config, identity, RefusalTranslator::toException);
        this.codec = SpaceClients.codec();
        this.session = Session.start(access, this::session);
    }

    /**
     * Connects to a space and opens a session, whose 30 s lease is renewed for as long as this client is open.
     *
     * @throws ConnectException if the address is unreachable or a different space answers there
     */
    public static SpaceClient connect(SpaceAddress address, Identity identity) throws IOException {
        return connect(address, SpaceRoutes.environment(address.spaceId()).config(), identity);
    }

    /** Connects with the default credentials of the process. */
    public static SpaceClient connect(SpaceAddress address) throws IOException {
        return connect(address, ProcessCredentials.identity());
    }

    static SpaceClient connect(SpaceAddress address, ClientConfig config, Identity identity) throws IOException {
        var client = new SpaceClient(address, config, identity);
        client.opened(client.session);
        SpaceClients.opened(client);
        return client;
    }

    /** Waits until the current session is open and returns it. */
    Session opened() throws ConnectException {
        return opened(session());
    }

    /**
     * Returns whether the client has a connection that is not known to be broken. If its session has ended, the client
     * starts a new one.
     */
    public boolean isConnected() {
        return session().isConnected();
    }

    /**
     * Tells the client where its space is now. The client uses the address when it next connects. Its session, leases and
     * locks continue there unless they have expired.
     *
     * @throws IllegalArgumentException if the address is that of a different space
     */
    public void redirect(SpaceAddress address) {
        if (!address.spaceId().equals(address().spaceId())) {
            throw new IllegalArgumentException(address + " is not the space " + address());
        }
        session().prefer(address.host(), address.port());
    }

    private Session opened(Session awaited) throws ConnectException {
        CompletableFuture<Session> opened = awaited.opened();
        environment().await(opened, Long.MAX_VALUE);
        try {
            return opened.join();
        } catch (CompletionException e) {
            Exception cause = e.getCause() instanceof Exception problem ? problem : e;
            throw new ConnectException(String.valueOf(cause.getMessage()), cause);
        }
    }

    /** Returns the store for values that are too large for an entry, which uses the disks of the space's hosts. */
    public BlobClient blobClient() {
        return blobClient;
    }

    /** Returns whether the space is in this process. If so, it has no {@link #blobClient} and tasks use local files. */
    public boolean isNear() {
        return SpaceRoutes.isInProcess(address.spaceId());
    }

    /** Returns the credentials with which this client connects, or null if it has none. */
    public @Nullable MemberCredentials credentials() {
        return identity().credentials();
    }

    /** Returns the identity with which this client connects. */
    public Identity identity() {
        return access.identity();
    }

    /** Returns the address of the space. */
    public SpaceAddress address() {
        return address;
    }

    /**
     * Writes an entry. The caller may modify the entry as soon as this method returns.
     *
     * @param leaseMillis the lease duration; may be {@link Lease#FOREVER}, or {@link Lease#ANY} for 24 hours
     * @throws IllegalArgumentException if the entry is invalid or too large, or the lease is otherwise negative
     */
    public CompletableFuture<SpaceLease> write(Entry entry, long leaseMillis) {
        JiniDurations.lease(leaseMillis);
        return writePacked(pack(BatchArguments.requireEntry(entry)), leaseMillis);
    }

    /** Like {@link #write}, for an entry that is already packed. */
    public CompletableFuture<SpaceLease> writePacked(PackedEntry entry, long leaseMillis) {
        return write(entry, leaseMillis, 0, false, null);
    }

    /** Writes under a transaction (0 for none). If {@code awaited}, the caller waits for the result immediately. */
    CompletableFuture<SpaceLease> write(
            PackedEntry entry, long leaseMillis, long transaction, boolean awaited, @Nullable Guards guards) {
        long lease = JiniDurations.lease(leaseMillis);
        if (entry.type().levels().isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot write null, or a snapshot of null, to the space; null is valid only as a template");
        }
        if (leaseMillis == 0) { // the entry expires before it becomes visible
            return CompletableFuture.completedFuture(entryLease(0, System.currentTimeMillis(), guards));
        }
        Session target = session();
        var call = new SimpleCall<>(
                Reply.Written.class,
                (Reply.Written written, long sent) ->
                        entryLease(written.entryId(), JiniDurations.expiration(sent, written.leaseMillis()), guards));
        if (awaited) {
            call.awaitedIn(target);
        }
        target.typeIds()
                .with(
                        entry.type(),
                        typeId -> call.send(
                                target,
                                entry.fields().length + 1L,
                                sequence -> Guards.over(
                                        guards,
                                        new Request.Write(
                                                sequence, transaction, new NewEntry(typeId, entry.fields(), lease)))),
                        call::failed);
        return call.future();
    }

    /** Reads a matching entry, waiting up to {@code timeoutMillis} for one. A null template matches any entry. */
    public <E extends Entry> PendingMatch<E> read(@Nullable E template, long timeoutMillis) {
        return match(MatchKind.READ, template, timeoutMillis);
    }

    /** Like {@link #read}, but waits only while all matching entries are locked by transactions. */
    public <E extends Entry> PendingMatch<E> readIfExists(@Nullable E template, long timeoutMillis) {
        return match(MatchKind.READ_IF_EXISTS, template, timeoutMillis);
    }

    /** Takes a matching entry, waiting up to {@code timeoutMillis} for one. A null template matches any entry. */
    public <E extends Entry> PendingMatch<E> take(@Nullable E template, long timeoutMillis) {
        return match(MatchKind.TAKE, template, timeoutMillis);
    }

    /** Like {@link #take}, but waits only while all matching entries are locked by transactions. */
    public <E extends Entry> PendingMatch<E> takeIfExists(@Nullable E template, long timeoutMillis) {
        return match(MatchKind.TAKE_IF_EXISTS, template, timeoutMillis);
    }

    /**
     * Like {@link #take}, but the entry returns to the space unless {@link Held#commit} is called in time. If the entry
     * cannot be unpacked, it is released and the future fails.
     *
     * @param holdMillis how long the entry is held unless the lease is renewed; at least 1
     */
    public <E extends Entry> PendingMatch<Held<E>> takeHeld(@Nullable E template, long timeoutMillis, long holdMillis) {
        return takeHeldPacked(new PackedTemplate(pack(template)), timeoutMillis, holdMillis);
    }

    /** Like {@link #takeHeld}, but selects the entry with a query, which may contain comparisons. */
    public <E extends Entry> PendingMatch<Held<E>> takeHeldBy(Query<E> query, long timeoutMillis, long holdMillis) {
        return takeHeldPacked(query.template(), timeoutMillis, holdMillis);
    }

    private <E extends Entry> PendingMatch<Held<E>> takeHeldPacked(
            PackedTemplate template, long timeoutMillis, long holdMillis) {
        if (holdMillis <= 0) {
            throw new IllegalArgumentException("holdMillis must be positive: " + holdMillis);
        }
        return new MatchCall<Held<E>>(
                        session(),
                        MatchKind.TAKE,
                        0,
                        template,
                        JiniDurations.timeout(timeoutMillis),
                        holdMillis,
                        this::hold)
                .start();
    }

    /** Like {@link #read}, with the template and the result in packed form. */
    public PendingMatch<PackedEntry> readPacked(PackedEntry template, long timeoutMillis) {
        return matchCall(MatchKind.READ, new PackedTemplate(template), timeoutMillis, 0)
                .start();
    }

    /** Like {@link #take}, with the template and the result in packed form. */
    public PendingMatch<PackedEntry> takePacked(PackedEntry template, long timeoutMillis) {
        return matchCall(MatchKind.TAKE, new PackedTemplate(template), timeoutMillis, 0)
                .start();
    }

    /** Creates a packed read or take, which the caller must start. */
    MatchCall<PackedEntry> matchCall(MatchKind kind, PackedTemplate template, long timeoutMillis, long transaction) {
        return new MatchCall<>(
                session(),
                kind,
                transaction,
                template,
                JiniDurations.timeout(timeoutMillis),
                0,
                (target, entry, hold) -> entry);
    }

    /**
     * Writes entries atomically. A batch that exceeds one frame (16 MiB or 65,536 entries) is sent in several, under a
     * temporary transaction if none is given.
     *
     * @param leases the lease duration of each entry, in milliseconds, as for {@link #write}
     * @param transaction the transaction's number, or 0 for none
     * @throws IllegalArgumentException if there are no entries, the lists differ in length, or a lease is invalid
     */
    public CompletableFuture<List<SpaceLease>> writeAllPacked(
            List<PackedEntry> entries, List<Long> leases, long transaction) {
        return writeAll(entries, leases, transaction, false, null);
    }

    /** Like {@link #writeAllPacked}, with guards. If {@code awaited}, the caller waits for the result immediately. */
    CompletableFuture<List<SpaceLease>> writeAll(
            List<PackedEntry> entries, List<Long> leases, long transaction, boolean awaited, @Nullable Guards guards) {
        if (entries.isEmpty() || entries.size() != leases.size()) {
            throw new IllegalArgumentException("got " + entries.size() + " entries and " + leases.size() + " leases");
        }
        leases.forEach(JiniDurations::lease);
        return new BatchWrite(this, session(), List.copyOf(entries), List.copyOf(leases), guards)
                .write(transaction, awaited);
    }

    /**
     * Takes entries that match any of 1 to 1024 templates, waiting up to {@code timeoutMillis} for the first. The
     * result is empty if nothing matched in time.
     *
     * @param maxEntries the maximum number of entries, at least 1; fewer are taken if they do not fit in a frame
     * @param transaction the transaction's number, or 0 for none
     */
    public PendingMatch<List<PackedEntry>> takeAllPacked(
            Collection<PackedTemplate> templates, long timeoutMillis, long maxEntries, long transaction) {
        return takeAllCall(templates, timeoutMillis, maxEntries, transaction).start();
    }

    /** Removes up to {@code most} matching entries without waiting and returns the count. Some matches may remain. */
    public CompletableFuture<Integer> clear(Entry template, int most) {
        return takeAllPacked(List.of(new PackedTemplate(pack(template))), 0, most, 0)
                .future()
                .thenApply(found -> found.map(List::size).orElse(0));
    }

    /** Creates the call for {@link #takeAllPacked}, which the caller must start. */
    TakeBatchCall takeAllCall(
            Collection<PackedTemplate> templates, long timeoutMillis, long maxEntries, long transaction) {
        return new TakeBatchCall(
                session(),
                transaction,
                PackedTemplate.checked(templates),
                JiniDurations.timeout(timeoutMillis),
                JiniDurations.limit(maxEntries));
    }

    /**
     * Opens a match set of the visible entries that match any of 1 to 1024 templates.
     *
     * @param leaseMillis the match set's lease duration, at least 1 or {@link Lease#ANY}
     * @param maxEntries the maximum number of entries, at least 1
     * @param transaction the transaction that locks each entry that is read, or 0 for none
     */
    CompletableFuture<MatchSetPager> contentsPacked(
            Collection<PackedTemplate> templates, long leaseMillis, long maxEntries, long transaction) {
        return MatchSetPager.open(
                this,
                session(),
                PackedTemplate.checked(templates),
                JiniDurations.positiveLease(leaseMillis),
                JiniDurations.limit(maxEntries),
                transaction);
    }

    /**
     * Registers a receiver for events about entries that match any of 1 to 1024 templates.
     *
     * @param leaseMillis the lease duration; 0 and {@link Lease#ANY} mean the same as for {@link #write}
     * @param transaction the transaction's number, or 0 for none
     */
    CompletableFuture<AcceptedEventRegistration> registerPacked(
            EventKind kind,
            Collection<PackedTemplate> templates,
            long leaseMillis,
            EventReceiver receiver,
            long transaction) {
        long lease = JiniDurations.lease(leaseMillis);
        var call = new RegisterCall(this, session(), kind, PackedTemplate.checked(templates), receiver);
        if (leaseMillis == 0) {
            return call.start(transaction, 1).thenApply(registration -> {
                registration.lease().cancelAsync();
                registration.lease().cancelled();
                return registration;
            });
        }
        return call.start(transaction, lease);
    }

    /**
     * Reads a range of shared objects on behalf of another party. The result is {@link Reply.HeapRead}, or
     * {@link Reply.Refused} if the space refuses the request or is unreachable.
     */
    public CompletableFuture<Reply> readHeap(HeapReading reading) {
        return HeapCall.start(session(), reading);
    }

    /** Counts the visible entries of each type, including types that no longer have any entries. */
    public CompletableFuture<List<TypeCount>> census() {
        return new SimpleCall<>(
                        Reply.Census.class,
                        (Reply.Census census, long sent) -> census.lines().stream()
                                .map(line -> new TypeCount(line.type(), line.entries()))
                                .toList())
                .send(session(), 0, Request.TakeCensus::new);
    }

    /**
     * Ends the session. Waiting requests fail, completed takes remain in effect, and held entries are released. Waits
     * up to 2 s for this to finish, unless called on the client's own thread.
     */
    @Override
    public void close() {
        beginClose();
        awaitClosed(CLOSE_MILLIS);
    }

    /** Closes the client without ending its session. The space expires it later, and registrations may continue. */
    void leave() {
        SpaceClients.closed(this);
        synchronized (this) {
            closed = true;
        }
        session.leave();
        blobClient.close();
        awaitClosed(CLOSE_MILLIS);
    }

    /** Starts {@link #close} without waiting for it to finish. */
    void beginClose() {
        SpaceClients.closed(this);
        synchronized (this) {
            closed = true;
        }
        session.close();
        blobClient.close();
    }

    /** Waits for the session to end. */
    void awaitClosed(long timeoutMillis) {
        session.awaitEnd(timeoutMillis);
    }

    /** Returns whether this client has been closed. */
    public boolean isClosed() {
        return closed;
    }

    /**
     * Returns a future that completes when the current session ends; dependent stages must not block. The session's
     * held entries, locks and transactions are then lost. The next request opens a new session.
     */
    public CompletableFuture<Void> sessionEnd() {
        return session().ended();
    }

    /**
     * Returns the space's protocol version, or 1 until the session is open. The version follows the space's feature
     * level and may rise at any time. Callers must not use features of later versions.
     */
    public int version() {
        return session().version();
    }

    /** Returns whether the space's host runs an earlier release, and so admits the masters and workers of that release. */
    public boolean isHostTooOldForJobs() {
        return session().isHostTooOldForJobs();
    }

    /** Allows the space, if so configured, to call a registration's listener directly after this session ends. */
    void deliverDirectly(long registration, byte[] listener, byte[] handback) {
        session()
                .submit(
                        sequence -> new Request.DeliverDirectly(sequence, registration, listener, handback),
                        0,
                        ReplySink.NONE);
    }

    PackedEntry pack(@Nullable Entry entry) {
        return pack(entry, address.spaceId(), codec);
    }

    /** Packs an entry, a template or a snapshot for the given space. */
    static PackedEntry pack(@Nullable Entry entry, UUID spaceId, EntryCodec codec) {
        return entry instanceof SnapshotEntry snapshot ? snapshot.packedFor(spaceId) : codec.pack(entry);
    }

    private <E extends Entry> PendingMatch<E> match(MatchKind kind, @Nullable E template, long timeoutMillis) {
        return new MatchCall<E>(
                        session(),
                        kind,
                        0,
                        new PackedTemplate(pack(template)),
                        JiniDurations.timeout(timeoutMillis),
                        0,
                        (target, entry, reply) -> unpack(entry))
                .start();
    }

    private <E extends Entry> Held<E> hold(Session target, PackedEntry entry, Reply.Found reply) throws Exception {
        long transaction = reply.transaction();
        boolean usable = false;
        try {
            Held<E> held = new Held<>(this, target, transaction, reply.entryId(), this.<E>unpack(entry));
            usable = true;
            return held;
        } finally {
            if (!usable) {
                target.submit(sequence -> new Request.Abort(sequence, transaction), 0, ReplySink.NONE);
            }
        }
    }

    /** The cast is safe: a match has the template's class or a subclass. For a null template, the caller picks E. */
    @SuppressWarnings("unchecked")
    <E extends Entry> E unpack(PackedEntry entry) throws Exception {
        return (E) UnreadEntry.unpack(codec, entry);
    }

    /** Returns the environment (clock, threads and sockets) in which this client runs. */
    ClientEnvironment environment() {
        return access.environment();
    }

    /** Returns a client for inspecting and administering the space. */
    public SpaceQueries queries() {
        return new SpaceQueries(this);
    }

    /** Returns the operations on transactions themselves, such as begin, join and commit. */
    TransactionCalls transactions() {
        return transactions;
    }

    /** Creates the lease object for an entry in this space. */
    SpaceLease entryLease(long entryId, long expiration, @Nullable Guards guards) {
        return new SpaceLease(this, LeaseKind.ENTRY, entryId, expiration, guards);
    }

    /** Returns the current session, starting a new one if the previous one has ended. */
    Session session() {
        Session present = session;
        if (present.isClosed()) {
            synchronized (this) {
                if (session.isClosed() && !closed) {
                    session = session.startNext();
                }
                present = session;
            }
        }
        return present;
    }

    boolean isSpaceDestroyed() {
        return session.isSpaceDestroyed();
    }

    /** Returns the lease duration of this client's sessions, in milliseconds. */
    long sessionLeaseMillis() {
        return access.config().leaseMillis();
    }

    /** Attaches to a scoped session that the space has opened. */
    ScopedSession attach(Session.Name name) {
        return new ScopedSession(Session.attach(access, name));
    }
}
