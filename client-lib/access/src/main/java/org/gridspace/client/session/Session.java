package org.gridspace.client.session;

import java.io.IOException;
import java.net.ProtocolException;
import java.rmi.ConnectException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.Moment;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * One session with a space, from its opening to its end; it outlives connections. {@link OpenRequests} keeps every request that has no
 * outcome yet and repeats it under the same number on the next connection, so that it takes effect once; {@link Deliveries} brings
 * outcomes to their sinks. Thread-safe: everything mutable is guarded by {@link #lock}; sinks are called outside of it.
 *
 * <p>A request is <em>finished</em>, and then acknowledged, only after its sink has got the outcome.
 */
public final class Session {
    private static final System.Logger LOG = System.getLogger(Session.class.getName());
    private static final int PIECES_SINCE = 2;
    /** The number of the request that opens or attaches; the others come after it. */
    static final long OPENING = 1;

    final Endpoint space;
    final Machine machine;
    final Name name;
    /** Whether the space has opened it already, for a task; the end of such a session is not put off. */
    final boolean isScoped;

    /** How registrations go on when it is over. */
    final Inheritance inheritance;

    private final Function<Reply, Exception> refusals;
    private final Access access;
    private final Whereabouts whereabouts;
    private final SessionLoop loop;
    private final Thread thread;
    private final Reading reading;
    private final CompletableFuture<Session> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AskedOnce<EntryType, Integer> typeIds;
    private final AskedOnce<Integer, EntryType> types;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final OpenRequests requests;
    private final Deliveries deliveries;
    private final Unsettled unsettled;
    private final EventInbox events;
    private @Nullable Connection connection;
    /** Written under the lock. */
    private volatile boolean wasAttached;
    /** Written under the lock. */
    private volatile boolean closing;

    private volatile boolean staying;

    private @Nullable Exception over;
    private volatile boolean refusing;
    private volatile int version = WireLimits.OLDEST_VERSION;
    private volatile long leaseNanos;
    private volatile Moment renewed;

    /** A session's name, which is all that it takes to act for it. */
    public record Name(long high, long low) {
        /** One that nobody can guess. */
        public static Name random(Machine machine) {
            return new Name(machine.secret(), machine.secret());
        }

        /** Nothing that would tell the name. */
        @Override
        public String toString() {
            return "a session's name";
        }
    }

    private Session(Access access, Name name, boolean isScoped, Runnable successor, @Nullable Session before) {
        this.access = access;
        this.space = access.places().get(0);
        this.machine = access.machine();
        this.renewed = machine.now();
        this.name = name;
        this.isScoped = isScoped;
        this.refusals = access.refusals();
        this.whereabouts = before == null ? new Whereabouts(access.places()) : before.whereabouts;
        this.inheritance = new Inheritance(this, successor, before == null ? null : before.inheritance);
        this.loop = new SessionLoop(this, access);
        this.events = new EventInbox(machine);
        this.requests = new OpenRequests(machine, access.config().acknowledgeMillis());
        this.deliveries = new Deliveries(this, lock, requests);
        this.unsettled = new Unsettled(this, lock, requests);
        this.typeIds = new AskedOnce<>(
                this,
                Request.DefineType::new,
                reply -> reply instanceof Reply.TypeDefined defined ? defined.typeId() : null);
        this.types = new AskedOnce<>(
                this, Request.DescribeType::new, reply -> reply instanceof Reply.TypeIs typeIs ? typeIs.type() : null);
        typeIds.learn(EntryType.ANY, 0);
        types.learn(0, EntryType.ANY);
        this.thread = machine.thread(loop, "gridspace-client-" + space.name());
        this.reading = new Reading(this, thread);
    }

    /**
     * Begins a session: connecting goes on by itself, and requests may already be submitted.
     *
     * @param successor calls {@link #startNext} if nobody has done so yet: the session is over, and its registrations could go on
     */
    public static Session start(Access access, Runnable successor) {
        return start(new Session(access, Name.random(access.machine()), false, successor, null));
    }

    /** Begins the next session of the same client once this one is over. Registrations go on there, if the space lets them. */
    public Session startNext() {
        var next = new Session(access, Name.random(machine), false, inheritance.successor(), this);
        next.inheritance.ask();
        events.passTo(next);
        return start(next);
    }

    /** Attaches to a scoped session that the space has opened under this name; as {@link #start} otherwise. */
    public static Session attach(Access access, Name name) {
        return start(new Session(access, name, true, () -> {}, null));
    }

    private static Session start(Session session) {
        session.thread.start();
        return session;
    }

    /** Completed when the space has opened the session, or failed with the reason why it didn't. */
    public CompletableFuture<Session> opened() {
        return opened;
    }

    /** The numbers of types in this session. */
    public AskedOnce<EntryType, Integer> typeIds() {
        return typeIds;
    }

    /** The types behind numbers in this session. Those of whatever a sink is given are known. */
    public AskedOnce<Integer, EntryType> types() {
        return types;
    }

    /** Which space it is with, and where that was found. */
    public Endpoint space() {
        return space;
    }

    /** What it takes to act for this session. */
    public Name name() {
        return name;
    }

    /** The exception that callers get of a reply that isn't what was asked for. */
    Exception refusal(Reply reply) {
        return refusals.apply(reply);
    }

    /** Where the space was found last, or is looked for. */
    public Endpoint place() {
        return whereabouts.current();
    }

    /** Where the space is looked for. */
    Whereabouts whereabouts() {
        return whereabouts;
    }

    /**
     * The version of the protocol that the space speaks, which rises with the space's level while the session lives on. Who wants to send a request with a later
     * {@link Request#since} does without.
     */
    public int version() {
        return version;
    }

    /** The space has said so. */
    void speaks(int newVersion) {
        version = newVersion;
    }

    /**
     * A way for pieces to the host that this session is with.
     *
     * @throws ProtocolException if the space's hosts keep none
     */
    public PieceLine pieces() throws IOException {
        if (version < PIECES_SINCE) {
            throw new ProtocolException("the space " + space
                    + " takes no large inputs, captured objects and results before all of its hosts run this release");
        }
        return PieceLine.open(machine, whereabouts.current(), false);
    }

    /** Where events arrive. */
    public EventInbox events() {
        return events;
    }

    /**
     * The registration that was asked for after {@link EventInbox#registering} is there; its events go to this receiver.
     *
     * @param loader what finds the classes of entries for the receiver
     */
    public void subscribe(long registration, long leaseEnds, EventReceiver receiver, ClassLoader loader) {
        events.registered(new Subscription(this, registration, leaseEnds, receiver, loader));
        inheritance.goOnNow(); // if the session is over since the space has answered
    }

    /** What the space has yet to hear once the session is over here. */
    Unsettled unsettled() {
        return unsettled;
    }

    /** Who reads what comes from the space. */
    Reading reading() {
        return reading;
    }

    /** Whether the background thread has to read because nobody else may: there are answers or events that nobody waits for. */
    boolean needsBackground() {
        return requests.areUnattended() || closing || events.areExpected();
    }

    /** When the space was last asked something that it answers. */
    long askedAtNanos() {
        return requests.askedAtNanos();
    }

    /** Why the session is over; null while it isn't. */
    public @Nullable Exception over() {
        lock.lock();
        try {
            return over;
        } finally {
            lock.unlock();
        }
    }

    /** Whether this session takes no new requests. */
    public boolean isClosed() {
        return refusing;
    }

    /** Whether the space can't have ended it yet, as far as this process knows: its lease hasn't passed since it was surely renewed. */
    public boolean isWithinLease() {
        return !refusing && machine.now().nanosSince(renewed) < leaseNanos;
    }

    /**
     * Sends a request, now or as soon as there is a connection. Waits while too many bytes are on their way, except on the
     * thread that reads. If a caller waits for the outcome ({@link ReplySink#isAwaited}), it is sent with {@link Reading#await}.
     *
     * @param request makes the request from its number
     * @param bytes how large the entries in it are
     * @param sink gets the outcome; or the problem at once if the session is over
     * @return the request's number, 0 if the session is over
     */
    public long submit(LongFunction<Request> request, long bytes, ReplySink sink) {
        return submit(request, bytes, sink, false);
    }

    private long submit(LongFunction<Request> request, long bytes, ReplySink sink, boolean evenWhenClosing) {
        Connection target;
        long sequence;
        lock.lock();
        try {
            awaitRoom(bytes);
            if (over != null || closing && !evenWhenClosing) {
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
        } else if (!sink.isAwaited() && target != null) { // else who waits for it will send it
            reading.sendSoon(target);
        }
        return sequence;
    }

    /** What the calling thread submits meanwhile leaves in one write, at the end. */
    public void together(Runnable submitting) {
        reading.together(submitting);
    }

    /** Ends the wait of a match; its sink gets the outcome in any case. */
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
            deliveries.deliver(unsent, new Reply.Withdrawn(sequence), null);
        } else if (ask) {
            submit(number -> new Request.Withdraw(number, sequence), 0, ReplySink.NONE, true);
        }
    }

    /** Begins to end the session in good order: what waits is withdrawn, and what was taken stays taken. */
    public void close() {
        List<Long> matches;
        Exception reason;
        lock.lock();
        try {
            closing = true;
            refusing = true;
            changed.signalAll();
            matches = isScoped || over != null ? List.of() : requests.matches();
            reason = over;
        } finally {
            lock.unlock();
        }
        if (reason != null) {
            events.end(reason); // nothing goes on
        }
        matches.forEach(this::withdraw);
        reading.wakeBackground();
    }

    /** Ends the session here only: the space gives it up after a while, and its registrations may go on. */
    public void leave() {
        staying = true;
        close();
    }

    /** Whether the space isn't to end the session when it is closed here. */
    boolean isStaying() {
        return staying;
    }

    /** Whether the space has ever opened it, as far as it is known here. */
    boolean wasAttached() {
        return wasAttached;
    }

    /** Completed when the session has ended. */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Waits for the end of the session, except on the thread that reads. */
    public void awaitEnd(long timeoutMillis) {
        if (!reading.isReader()) {
            machine.await(ended, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        }
    }

    // What follows is called by the background thread.

    /**
     * The session is open on this connection: everything without an outcome is sent, again or for the first time.
     *
     * @param early what came with the opening: events, told again before any other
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
        happened(early);
        fresh.flush();
        reading.opened(fresh);
        if (!isIntroducing) { // connections may break before the space has answered
            introduce();
        }
        opened.complete(this);
    }

    /** Tells people who look into the space who this is, and how its listeners are. */
    void introduce() {
        if (!isScoped && machine.isReal()) {
            ClientName.introduce(this, events().failing());
        }
    }

    /** The space has answered what was sent then, and so renewed the session's lease then or later. */
    void renewedAt(Moment sent) {
        if (leaseNanos == 0 || sent.nanos() - renewed.nanos() > 0) {
            renewed = sent;
        }
    }

    /** How long ago the lease was surely renewed last, in nanoseconds. */
    long unrenewedNanos() {
        return machine.now().nanosSince(renewed);
    }

    /** The space has answered the request, which renews the lease. */
    void renewedBy(PendingRequest request) {
        renewedAt(request.renewed(leaseNanos));
    }

    /** The lease is this long, from then. */
    void leased(Moment sent, long leaseMillis) {
        renewedAt(sent);
        leaseNanos = TimeUnit.MILLISECONDS.toNanos(leaseMillis);
    }

    /** The connection is gone. */
    void detached() {
        lock.lock();
        try {
            connection = null;
        } finally {
            lock.unlock();
        }
        reading.closed();
    }

    /**
     * Replies have come. Called by the thread that reads.
     *
     * @throws SessionEnded if the session is over
     * @throws IOException if the space says farewell
     */
    void received(Connection from, List<Reply> replies) throws IOException {
        deliveries.received(from, replies);
    }

    /** Whether this is the present connection. Called with the lock. */
    boolean isOn(Connection some) {
        return some == connection;
    }

    /** Whether there is a later connection. Called with the lock. */
    boolean isSuperseded(Connection some) {
        return connection != null && connection != some;
    }

    /** The space has confirmed the end of the session. */
    void closeConfirmed() {
        loop.closed();
    }

    /** Something was finished that others may wait for. Called with the lock. */
    void signalChange() {
        changed.signalAll();
    }

    /** Events may have come. */
    void happened(List<Reply> replies) {
        long upTo = events.arrived(replies);
        if (upTo > 0) {
            lock.lock();
            try {
                requests.eventsArrived(upTo);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Sends acknowledgements if they have waited long enough. Answers when to look again, in nanoseconds. */
    long acknowledge() {
        return acknowledge(requests.patienceNanos());
    }

    /** Sends acknowledgements if they have waited for this long. Answers when to look again, in nanoseconds. */
    long acknowledge(long patience) {
        Connection target;
        long left;
        lock.lock();
        try {
            target = connection;
            left = requests.acknowledge(target, patience);
        } finally {
            lock.unlock();
        }
        if (left > 0 || target == null) {
            return left;
        }
        target.flush();
        return patience;
    }

    /** Whether the session is to be closed. */
    boolean isClosing() {
        return closing;
    }

    /** Whether no request is without an outcome that is still to come. */
    boolean isQuiet() {
        lock.lock();
        try {
            return requests.isQuiet();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the time is over or the session is to be closed. */
    void pause(long nanos) throws InterruptedException {
        long start = machine.nanoTime();
        long left = nanos;
        while (!closing && left > 0) {
            machine.park(this, left);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            left = nanos - (machine.nanoTime() - start);
        }
    }

    /**
     * The session is over: whatever has no outcome fails.
     *
     * @param mayGoOn whether the space, as far as it is known here, is there or comes back
     */
    void end(Exception reason, boolean mayGoOn) {
        List<PendingRequest> failing;
        List<String> returned;
        boolean goesOn;
        lock.lock();
        try {
            if (over != null) {
                return;
            }
            over = reason;
            boolean outlivesSessions = version >= 2 || inheritance.isOpen();
            goesOn = mayGoOn && outlivesSessions && !closing && !isScoped;
            events.stop(reason, goesOn);
            refusing = true; // from here on there may be a next one
            connection = null;
            failing = requests.giveUp();
            returned = closing ? List.of() : requests.unconfirmedTakes();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (wasAttached && !isClosing()) {
            System.Logger.Level level = isScoped ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING;
            LOG.log(level, "session with {0} lost: {1}", space, reason.getMessage());
        }
        opened.completeExceptionally(neverSent());
        for (PendingRequest request : failing) {
            if (request.sessionHadEnded) {
                request.sink.failed(new ConnectException("the session had ended; nothing happened"));
            } else {
                request.sink.failed(request.transmissions == 0 ? neverSent() : request.lost(space, reason, returned));
            }
        }
        if (!goesOn) {
            events.end(reason);
        }
        ended.complete(null);
    }

    private void awaitRoom(long bytes) {
        while (!requests.haveRoom(bytes) && over == null && !closing && !reading.isReader()) {
            changed.awaitUninterruptibly();
        }
    }

    private ConnectException neverSent() {
        Exception reason = over();
        String why = reason == null ? "its client was closed" : String.valueOf(reason.getMessage());
        return new ConnectException("no connection to " + space + ": " + why + "; nothing happened", reason);
    }
}
