package org.gridspace.client;

import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.gridspace.annotation.Internal;
import org.gridspace.client.heap.HeapCall;
import org.gridspace.client.heap.TrustedClassNames;
import org.gridspace.client.session.Session;
import org.gridspace.code.SharedValues;
import org.gridspace.codec.EntryCodec;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.keys.Identity;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapFailure.Reason;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.task.heap.TaskGuard;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.heap.HeapReplyTranslator;
import org.jspecify.annotations.Nullable;

/**
 * Gives a program access to the heaps of shared objects in a space, using the process's shared session with that space.
 * Monitors are owned by the session. If the session is lost, a request is retried in the next session, provided that
 * the request cannot have taken effect and the calling thread held no monitor. Thread-safe.
 */
@Internal
public final class HeapCalls implements HeapPort {
    private static final String NO_EFFECT_SUFFIX = "; nothing happened";

    private final Source source;
    private final Object space;
    private final SharedValues values;
    private volatile boolean closed;
    private volatile Object present = this;

    /** Supplies the client whose session owns the monitors. */
    @FunctionalInterface
    interface Source {
        SpaceClient client() throws RemoteException;
    }

    HeapCalls(Source source, SharedValues values) {
        this(source, values, HeapCalls.class);
    }

    private HeapCalls(Source source, SharedValues values, Object space) {
        this.space = space;
        this.source = source;
        this.values = values;
    }

    /** Returns access to the heaps of the space that {@code client} is connected to. */
    public static HeapCalls of(SpaceClient client, SharedValues values) {
        SpaceAddress address = client.address();
        Identity identity = client.identity();
        return new HeapCalls(() -> BlockingCalls.shared(address, identity), values, address.spaceId());
    }

    /**
     * Returns access to the heaps of the given space.
     *
     * @param values serializes and deserializes field values
     */
    public static HeapCalls of(RemoteSpace space, SharedValues values) {
        SpaceAddress address = space.address();
        Identity identity = space.identity();
        return new HeapCalls(() -> BlockingCalls.shared(address, identity), values, address.spaceId());
    }

    /**
     * Returns access to the objects that programs share by name in the given space. Values may contain objects of the
     * same classes as entries may.
     *
     * @param program any class of the program; values may also contain classes from the same code source
     */
    public static HeapCalls named(RemoteSpace space, Class<?> program) {
        return named(space, program, program);
    }

    /** Like {@link #named(RemoteSpace, Class, Class, Supplier)}, without a key. */
    public static HeapCalls named(RemoteSpace space, Class<?> program, Class<?> type) {
        return named(space, program, type, () -> null);
    }

    /**
     * Like {@link #named(RemoteSpace, Class)}, for a shared object of the given type.
     *
     * @param type the class of the shared object, which may come from the program, a library or the JDK
     * @param ownerKey see {@link SharedValues#named}
     */
    public static HeapCalls named(
            RemoteSpace space, Class<?> program, Class<?> type, Supplier<@Nullable TaskDataKey> ownerKey) {
        ClassLoader loader = loader(program, type);
        return of(space, SharedValues.named(trusted(loader, program, type), loader, ownerKey));
    }

    /**
     * Like {@link #named}, for a program whose shared classes are not woven. Such a program may use them only in the
     * way that {@link org.gridspace.task.heap.SharedHeap#within} does.
     */
    public static HeapCalls plain(
            RemoteSpace space, Class<?> program, Class<?> type, Supplier<@Nullable TaskDataKey> ownerKey) {
        ClassLoader loader = loader(program, type);
        return of(space, SharedValues.plain(trusted(loader, program, type), loader, ownerKey));
    }

    /** Like {@link #plain(RemoteSpace, Class, Class, Supplier)}, without a key. */
    public static HeapCalls plain(RemoteSpace space, Class<?> program, Class<?> type) {
        return plain(space, program, type, () -> null);
    }

    private static TrustedClassNames trusted(ClassLoader loader, Class<?>... programs) {
        EntryCodec codec = SpaceClients.codec();
        for (Class<?> each : programs) {
            codec.trust(each);
        }
        return new TrustedClassNames(codec, loader);
    }

    /**
     * Returns the program's class loader, which sees more classes than that of a library or the JDK. If it does not
     * resolve the name of {@code type} to the same class, returns the loader of {@code type} instead.
     */
    private static ClassLoader loader(Class<?> program, Class<?> type) {
        ClassLoader programLoader = program.getClassLoader();
        try {
            return Class.forName(type.getName(), false, programLoader) == type ? programLoader : type.getClassLoader();
        } catch (ClassNotFoundException | LinkageError e) {
            return type.getClassLoader();
        }
    }

    @Override
    public HeapNews step(HeapStep step) {
        try {
            step.check();
        } catch (IllegalArgumentException e) {
            throw new HeapFailure(Reason.REFUSED, String.valueOf(e.getMessage()), e);
        }
        TaskGuard task = new HeapRequest.Sync(1, step).isBlocking() ? guard() : null;
        if (task == null) {
            return send(step);
        }
        task.countWaits(1);
        try {
            return send(step);
        } finally {
            task.countWaits(-1);
        }
    }

    private HeapNews send(HeapStep step) {
        HeapStep asked = step;
        while (true) {
            HeapStep now = asked;
            Reply reply = sendWithRetry(step, sequence -> new HeapRequest.Sync(sequence, now));
            if (!(reply instanceof Reply.Withdrawn)) {
                return HeapReplyTranslator.news(reply);
            }
            asked = step.after(Long.MAX_VALUE); // interrupted before it was sent: retry without waiting
        }
    }

    @Override
    public HeapStretch read(HeapReading reading) {
        return HeapReplyTranslator.stretch(
                sendWithRetry(null, sequence -> new HeapRequest.ReadHeap(sequence, reading)));
    }

    /**
     * Returns the heap with the given name, creating it if it does not exist.
     *
     * @param name the heap's name, 1 to 256 characters
     * @param leaseMillis the minimum time for which the heap is kept from now, in milliseconds; each step in the heap
     *     renews it
     * @throws HeapFailure for the same reasons as {@link #read}
     */
    public HeapId find(String name, long leaseMillis) {
        Session.Name random = Session.Name.random(client().environment());
        var proposed = new HeapId(random.high(), random.low());
        return HeapReplyTranslator.heap(
                sendWithRetry(null, sequence -> new HeapRequest.FindHeap(sequence, name, proposed, leaseMillis)));
    }

    /**
     * Extends or ends the lease of a named heap.
     *
     * @param leaseMillis see {@link HeapRequest.RenewHeap}
     * @return the remaining lease in milliseconds, which is {@link HeapRequest.RenewHeap#KEEP} for a kept heap
     * @throws HeapFailure if the heap does not exist, or the space refuses the request or cannot be reached
     */
    public long renew(HeapId heap, long leaseMillis) {
        return HeapReplyTranslator.lease(
                sendWithRetry(null, sequence -> new HeapRequest.RenewHeap(sequence, heap, leaseMillis)));
    }

    @Override
    public void shares(Class<?> type) {
        values.shares(type);
    }

    @Override
    public byte[] write(Object value) {
        return values.write(value);
    }

    @Override
    public byte[] seal(HeapId heap, byte[] serialized, Object value) {
        return values.seal(serialized);
    }

    @Override
    public @Nullable Object read(byte[] bytes) {
        return values.read(bytes);
    }

    @Override
    public HeapObject make(String type) {
        return values.make(type);
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return values.array(type, length);
    }

    @Override
    public Object space() {
        return space;
    }

    @Override
    public Object session() {
        return present;
    }

    @Override
    public RuntimeException lost(HeapFailure failure) {
        return new LeaseExpired(String.valueOf(failure.getMessage()), failure);
    }

    /**
     * Sends the request until it gets a reply, retrying in a new session when one is lost. {@code step} is null for a
     * request that is safe to repeat.
     */
    private Reply sendWithRetry(@Nullable HeapStep step, LongFunction<Request> request) {
        while (true) {
            SpaceClient client = client();
            Session session = open(client);
            present = session;
            var call = new HeapCall(session, true);
            long sequence = session.submit(request, 0, call);
            boolean waits = step != null && !(step.then() instanceof HeapStep.Nothing);
            Object outcome = call.outcome(waits ? sequence : 0, step != null && step.then() instanceof HeapStep.Watch);
            if (outcome instanceof Reply reply) {
                return reply;
            }
            SpaceClients.awaitExit();
            Exception problem =
                    outcome instanceof Exception known ? known : new IllegalStateException(outcome.toString());
            HeapFailure failure = lost(step, problem);
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Returns the failure that a lost session causes for a step, or null if the step can be retried. */
    private static @Nullable HeapFailure lost(@Nullable HeapStep step, Exception problem) {
        boolean hadNoEffect = problem instanceof ConnectException;
        if (step != null && step.hasEffect() && !hadNoEffect) {
            return new HeapFailure(
                    Reason.UNREACHABLE,
                    "the space was unreachable for too long; it is unknown"
                            + " whether this thread's changes were saved: " + BlockingCalls.text(problem),
                    problem);
        } else if (step != null && !step.held().isEmpty()) {
            return new HeapFailure(
                    Reason.LOST,
                    "this process was out of contact with the space for too long, so the"
                            + " monitors that this thread held may now be held by other threads; this thread's"
                            + " unsaved changes inside those monitors were discarded",
                    problem);
        }
        return null;
    }

    /** Makes all later requests fail. Requests that are already waiting fail when their connection closes. */
    public void close() {
        closed = true;
    }

    private SpaceClient client() {
        if (closed) {
            throw unreachable(new ConnectException("the grid was closed (use its objects only before close)"));
        }
        try {
            return source.client();
        } catch (RemoteException e) {
            throw unreachable(e);
        }
    }

    /** Returns the current session, first waiting for it to open if it is new. */
    private static Session open(SpaceClient client) {
        if (client.isClosed()) {
            throw unreachable(new ConnectException("the client was closed"));
        }
        Session present = client.session();
        try {
            return present.wasAttached() ? present : client.opened();
        } catch (ConnectException e) {
            throw unreachable(e);
        }
    }

    private static HeapFailure unreachable(Exception problem) {
        SpaceClients.awaitExit();
        String why = BlockingCalls.text(problem);
        return new HeapFailure(
                Reason.UNREACHABLE,
                "cannot reach the space: " + why + (why.endsWith(NO_EFFECT_SUFFIX) ? "" : NO_EFFECT_SUFFIX),
                problem);
    }
}
