package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.rmi.ConnectException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Manages a client's session with a space, which outlives individual connections. {@link OutstandingRequests} resends
 * unanswered requests under the same sequence number after a reconnect, so that each takes effect once, and
 * {@link ReplyDispatcher} passes each reply to the request's callback, called its sink. A request is <em>finished</em>,
 * and then acknowledged, only after its sink has received the outcome.
 *
 * <p>Thread-safe: mutable state is guarded by {@link #lock}, and sinks are called outside the lock.
 */
public final class Session {
    private static final System.Logger LOG = System.getLogger(Session.class.getName());
    /** Sequence number of the request that opens or attaches the session. All other requests follow it. */
    static final long OPENING = 1;

    final Endpoint space;
    final ClientEnvironment environment;
    final Name name;
    /** Whether the space has already opened this session for a task. It closes without waiting for requests. */
    final boolean isScoped;

    volatile String program = ""; // see ClientName.introduceAs
    final Set<Object> consumersAside = ConcurrentHashMap.newKeySet(); // see ClientName.reportAside

    final RegistrationHandover handover;
    final SessionLease lease;
    final AcknowledgementSender acknowledgements;

    private final Function<Reply, Exception> refusals;
    private final SessionSettings access;
    private final ReplicaAddresses addresses;
    private final SessionLoop loop;
    private final Thread thread;
    private final ReplyReader reader;
    private final CompletableFuture<Session> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final TypeLookupCache<EntryType, Integer> typeIds;
    private final TypeLookupCache<Integer, EntryType> types;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private final OutstandingRequests requests;

    private final ReplyDispatcher dispatcher;
    private final EndedSessionReporter unsettled;
    private final EventInbox events;
    private volatile @Nullable Connection connection; // written under the lock
    /** Written under the lock. */
    private volatile boolean wasAttached;
    /** Written under the lock. */
    private volatile boolean closing;

    private volatile boolean staying;

    @GuardedBy("lock")
    private @Nullable Exception endReason;

    private volatile boolean refusing;
    private volatile int version = WireLimits.OLDEST_VERSION;
    private volatile int hostVersion = WireLimits.VERSION;

    /** The secret name of a session. Anyone who knows it can act for the session. */
    public record Name(long high, long low) {
        /** Returns a name that cannot be guessed. */
        public static Name random(ClientEnvironment environment) {
            return new Name(environment.secureRandomLong(), environment.secureRandomLong());
        }

        /** Returns a placeholder that does not reveal the name. */
        @Override
        public String toString() {
            return "(secret session name)";
        }
    }

    private Session(SessionSettings access, Name name, boolean isScoped, Runnable successor, @Nullable Session before) {
        this.access = access;
        this.space = access.places().get(0);
        this.environment = access.environment();
        this.lease = new SessionLease(environment);
        this.name = name;
        this.isScoped = isScoped;
        this.refusals = access.refusals();
        this.addresses = before == null ? new ReplicaAddresses(access.places()) : before.addresses;
        this.handover = new RegistrationHandover(this, successor, before == null ? null : before.handover);
        this.loop = new SessionLoop(this, access);
        this.events = new EventInbox(environment);
        this.requests = new OutstandingRequests(environment, access.config().acknowledgeMillis());
        this.dispatcher = new ReplyDispatcher(this, lock, requests);
        this.acknowledgements = new AcknowledgementSender(this, lock, requests);
        this.unsettled = new EndedSessionReporter(this, lock, requests);
        this.typeIds = new TypeLookupCache<>(
                this,
                Request.DefineType::new,
                reply -> reply instanceof Reply.TypeDefined defined ? defined.typeId() : null);
        this.types = new TypeLookupCache<>(
                this, Request.DescribeType::new, reply -> reply instanceof Reply.TypeIs typeIs ? typeIs.type() : null);
        typeIds.learn(EntryType.ANY, 0);
        types.learn(0, EntryType.ANY);
        this.thread = environment.thread(loop, "gridspace-client-" + space.name());
        this.reader = new ReplyReader(this, thread);
    }

    /**
     * Starts a session. It connects in the background, and requests may be submitted immediately.
     *
     * @param successor calls {@link #startNext}, if still needed, when the session ends with live registrations
     */
    public static Session start(SessionSettings access, Runnable successor) {
        return start(new Session(access, Name.random(access.environment()), false, successor, null));
    }

    /** Starts the client's next session after this one has ended, and hands the registrations over if possible. */
    public Session startNext() {
        var next = new Session(access, Name.random(environment), false, handover.successor(), this);
        next.handover.requestHandover();
        events.handOverTo(next);
        return start(next);
    }

    /** Like {@link #start}, but attaches to a scoped session that the space has opened under the given name. */
    public static Session attach(SessionSettings access, Name name) {
        return start(new Session(access, name, true, () -> {}, null));
    }

    private static Session start(Session session) {
        session.thread.start();
        return session;
    }

    /** Returns a future that completes when the space has opened the session, or fails if it has not. */
    public CompletableFuture<Session> opened() {
        return opened;
    }

    /** Returns the cache that maps entry types to their IDs in this session. */
    public TypeLookupCache<EntryType, Integer> typeIds() {
        return typeIds;
    }

    /** Returns the cache that maps IDs to entry types. It contains the types of all entries passed to a sink. */
    public TypeLookupCache<Integer, EntryType> types() {
        return types;
    }

    /** Returns the identity of the space and the address at which it was first found. */
    public Endpoint space() {
        return space;
    }

    /** Returns the secret name that is needed to act for this session. */
    public Name name() {
        return name;
    }

    /** Converts an unexpected reply into the exception that callers receive. */
    Exception refusal(Reply reply) {
        return refusals.apply(reply);
    }

    /** Returns the address at which the space was last found, or which is tried next. */
    public Endpoint place() {
        return addresses.current();
    }

    /** Makes this session and its successors try the given address first when they connect. */
    public void prefer(String host, int port) {
        addresses.prefer(host, port);
    }

    /** Returns whether the session has a connection that is not known to be broken. */
    public boolean isConnected() {
        return connection != null;
    }

    ReplicaAddresses addresses() {
        return addresses;
    }

    /**
     * Returns the protocol version of the space, which rises with its feature level during the session. Callers must
     * not send a request whose {@link Request#since} is higher.
     */
    public int version() {
        return version;
    }

    void setVersion(int newVersion) {
        version = newVersion;
    }

    /** Returns whether the host that has last answered runs a release whose jobs differ from those of this one. */
    public boolean isHostTooOldForJobs() {
        return hostVersion < WireLimits.OLDEST_VERSION_FOR_JOBS;
    }

    /** Returns the newest protocol version of the host that has last answered. */
    public int hostVersion() {
        return hostVersion;
    }

    void setHostVersion(int newest) {
        hostVersion = newest;
    }

    /** Opens a connection for chunk transfers to the host that serves this session. */
    public ChunkConnection openChunkConnection() throws IOException {
        return ChunkConnection.open(environment, access.identity(), addresses.current(), false);
    }

    /** Returns the inbox that receives this session's events. */
    public EventInbox events() {
        return events;
    }

    /**
     * Completes a registration announced by {@link EventInbox#registering} and routes its events to a receiver.
     *
     * @param loader the class loader that resolves entry classes for the receiver
     */
    public void subscribe(long registration, long leaseEnds, EventReceiver receiver, ClassLoader loader) {
        events.registered(new Subscription(this, registration, leaseEnds, receiver, loader));
        handover.startSuccessorNow(); // in case the session has ended since the space replied
    }

    /** Returns what must still be reported to the space after the session has ended locally. */
    EndedSessionReporter unsettled() {
        return unsettled;
    }

    ReplyReader reader() {
        return reader;
    }

    /** Returns whether the background thread must read, because no caller waits for an expected reply or event. */
    @SuppressWarnings("GuardedBy") // reads a volatile field of the requests
    boolean needsBackground() {
        return requests.hasUnattended() || closing || events.areExpected();
    }

    /** Returns the time at which a request that expects a reply was last sent. */
    @SuppressWarnings("GuardedBy") // reads a volatile field of the requests
    long lastRequestNanos() {
        return requests.lastRequestNanos();
    }

    /** Returns the reason why the session has ended, or null if it is still active. */
    public @Nullable Exception endReason() {
        lock.lock();
        try {
            return endReason;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the space has told this session or an earlier one of the same client that it was destroyed. */
    public boolean isSpaceDestroyed() {
        return addresses.isDestroyed();
    }

    /** Returns whether this session rejects new requests. */
    public boolean isClosed() {
        return refusing;
    }

    /** Returns whether the session is open and its lease, measured from the last known renewal, has not expired. */
    public boolean isWithinLease() {
        return !refusing && lease.isValid();
    }

    /**
     * Sends a request now or as soon as there is a connection. Blocks while too many bytes are in flight, except on the
     * reading thread. An awaited request ({@link ReplySink#isAwaited}) is sent by {@link ReplyReader#await}.
     *
     * @param request creates the request from its sequence number
     * @param bytes the total size of the entries in the request
     * @param sink receives the outcome; fails immediately if the session has ended
     * @return the sequence number of the request, or 0 if the session has ended
     */
    public long submit(LongFunction<Request> request, long bytes, ReplySink sink) {
        return submit(request, bytes, sink, false);
    }

    private long submit(LongFunction<Request> request, long bytes, ReplySink sink, boolean evenWhenClosing) {
        Connection target;
        long sequence;
        lock.lock();
        try {
            awaitCapacity(bytes);
            if (endReason != null || closing && !evenWhenClosing) {
                target = null;
                sequence = 0;
            } else {
                target = connection;
                sequence = requests.add(request, bytes, sink, target);
            }
        } finally {
            lock.unlock();
        }
        if (sequence == 0) {
            sink.failed(neverSent());
        } else if (!sink.isAwaited() && target != null) { // otherwise the waiting caller sends it
            reader.sendSoon(target);
        }
        return sequence;
    }

    /** Runs an action and then sends all requests that it submitted on the calling thread in one write. */
    public void batch(Runnable submitting) {
        reader.batch(submitting);
    }

    /** Cancels the wait of a blocking request. Its sink receives an outcome in any case. */
    public void withdraw(long sequence) {
        PendingRequest unsent = null;
        boolean ask = false;
        lock.lock();
        try {
            PendingRequest match = requests.get(sequence);
            if (match != null && !match.withdrawn) {
                match.withdrawn = true;
                if (match.transmissions == 0) {
                    unsent = match;
                } else {
                    ask = true;
                }
            }
        } finally {
            lock.unlock();
        }
        if (unsent != null) {
            dispatcher.deliver(unsent, new Reply.Withdrawn(sequence), null);
        } else if (ask) {
            submit(number -> new Request.Withdraw(number, sequence), 0, ReplySink.NONE, true);
        }
    }

    /** Starts to close the session gracefully. Blocking requests are withdrawn, and completed takes are final. */
    public void close() {
        List<Long> matches;
        Exception reason;
        lock.lock();
        try {
            closing = true;
            refusing = true;
            changed.signalAll();
            matches = isScoped || endReason != null ? List.of() : requests.matches();
            reason = endReason;
        } finally {
            lock.unlock();
        }
        if (reason != null) {
            events.end(reason); // the registrations are not handed over
        }
        matches.forEach(this::withdraw);
        reader.wakeBackground();
    }

    /** Closes the session locally only. The space expires it later, and its registrations may be handed over. */
    public void leave() {
        staying = true;
        close();
    }

    /** Returns whether the session stays open in the space when it is closed locally. */
    boolean isStaying() {
        return staying;
    }

    /** Returns whether the space is known to have opened this session. */
    public boolean wasAttached() {
        return wasAttached;
    }

    /** Returns a future that completes when the session has ended. */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Waits for the session to end. Returns immediately on the reading thread. */
    public void awaitEnd(long timeoutMillis) {
        if (!reader.isReader()) {
            environment.await(ended, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        }
    }

    // The following methods are called by the background thread.

    /**
     * Switches to a new connection on which the session is open, and sends all unanswered requests.
     *
     * @param early resent events that arrived with the opening reply; they are processed first
     */
    void attached(Connection fresh, List<Reply> early) {
        boolean isIntroducing;
        lock.lock();
        try {
            connection = fresh;
            wasAttached = true;
            isIntroducing = requests.areRepeating(Request.Introduce.class);
            requests.repeat(fresh);
        } finally {
            lock.unlock();
        }
        dispatcher.receiveEvents(early);
        fresh.flush();
        reader.opened(fresh);
        if (!isIntroducing) { // an earlier introduction may still be unanswered after a reconnect
            ClientName.introduce(this);
        }
        opened.complete(this);
    }

    void detached() {
        lock.lock();
        try {
            connection = null;
        } finally {
            lock.unlock();
        }
        reader.closed();
    }

    /** Dispatches replies; see {@link ReplyDispatcher#received}. Called by the reading thread. */
    void received(Connection from, List<Reply> replies) throws IOException {
        dispatcher.received(from, replies);
    }

    /** Returns the current connection, or null if there is none. Requires the lock. */
    @Nullable
    Connection connection() {
        return connection;
    }

    /** Returns whether a newer connection has replaced the given one. Requires the lock. */
    boolean isSuperseded(Connection some) {
        return connection != null && connection != some;
    }

    void closeConfirmed() {
        loop.closed();
    }

    /** Wakes the threads that are waiting for requests to finish. Requires the lock. */
    void signalChange() {
        changed.signalAll();
    }

    boolean isClosing() {
        return closing;
    }

    /** Returns whether all requests that can finish before the session ends have finished. */
    boolean isQuiet() {
        lock.lock();
        try {
            return requests.isQuiet();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the session and fails all unanswered requests.
     *
     * @param mayGoOn whether the space is believed to be running or to come back, so that registrations can continue
     */
    void end(Exception reason, boolean mayGoOn) {
        List<PendingRequest> failing;
        List<String> returned;
        boolean goesOn;
        lock.lock();
        try {
            if (endReason != null) {
                return;
            }
            endReason = reason;
            boolean outlivesSessions = wasAttached || handover.isPending();
            goesOn = mayGoOn && outlivesSessions && !closing && !isScoped;
            events.stop(reason, goesOn);
            refusing = true; // from now on the next session may be started
            connection = null;
            failing = requests.giveUp();
            returned = closing ? List.of() : requests.unconfirmedTakes();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (wasAttached && !isClosing()) {
            boolean isExpected = isScoped || reason instanceof SpaceShutdownException;
            System.Logger.Level level = isExpected ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING;
            LOG.log(level, "lost the session with {0}: {1}", space, reason.getMessage());
        }
        opened.completeExceptionally(neverSent());
        for (PendingRequest request : failing) {
            if (request.sessionHadEnded) {
                request.sink.failed(new ConnectException("the session had already ended; nothing happened"));
            } else {
                request.sink.failed(request.transmissions == 0 ? neverSent() : request.lost(space, reason, returned));
            }
        }
        if (!goesOn) {
            events.end(reason);
        }
        ended.complete(null);
    }

    @GuardedBy("lock")
    private void awaitCapacity(long bytes) {
        while (!requests.hasCapacity(bytes) && endReason == null && !closing && !reader.isReader()) {
            changed.awaitUninterruptibly();
        }
    }

    private ConnectException neverSent() {
        Exception reason = endReason();
        String why = reason == null ? "the client was closed" : String.valueOf(reason.getMessage());
        String hint = reason instanceof java.net.ConnectException ? " (check that the space or grid is open)" : "";
        return new ConnectException("no connection to " + space + ": " + why + hint + "; nothing happened", reason);
    }

    /**
     * Finishes a request whose sink {@linkplain ReplySink#keepsReceipt keeps its receipt}.
     *
     * @param isReceived false leaves the request unacknowledged, so that its entries return when the session ends
     */
    public void finishKept(long sequence, boolean isReceived) {
        dispatcher.finish(open -> open.finishKept(sequence, isReceived));
    }
}
