package org.gridspace.client;

import java.rmi.ConnectException;
import java.rmi.RemoteException;
import org.gridspace.client.session.Session;
import org.gridspace.code.SharedValues;
import org.gridspace.codec.EntryCodec;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapFailure.Reason;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.heap.HeapAnswers;
import org.jspecify.annotations.Nullable;

/**
 * A program's way to the heaps of a space, in the process's session with that. The session has the monitors. When it's lost, what can't have happened is asked again in the next
 * one, unless the thread was in a monitor. Thread-safe.
 */
public final class HeapCalls implements HeapPort {
    /** From which version of the protocol on spaces have heaps. */
    private static final int SINCE = 2;

    private static final String HAPPENED_NOT = "; nothing happened";

    private final Source source;
    private final SharedValues values;
    private volatile boolean closed;
    private volatile Object present = this;

    /** Where the client is whose session has the monitors. */
    @FunctionalInterface
    interface Source {
        SpaceClient client() throws RemoteException;
    }

    /** Makes a request for a session. */
    @FunctionalInterface
    private interface Asking {
        HeapRequest under(long sequence, int version);
    }

    HeapCalls(Source source, SharedValues values) {
        this.source = source;
        this.values = values;
    }

    /** To the heaps of the space that this is a client of. */
    public static HeapCalls of(SpaceClient client, SharedValues values) {
        SpaceAddress address = client.address();
        return new HeapCalls(() -> Outcomes.shared(address), values);
    }

    /**
     * To the heaps of this space.
     *
     * @param values makes bytes of what belongs to a field, and objects of them
     */
    public static HeapCalls of(RemoteSpace space, SharedValues values) {
        SpaceAddress address = space.address();
        return new HeapCalls(() -> Outcomes.shared(address), values);
    }

    /**
     * To what the programs of this space share by name. Values may have objects of the same classes as entries.
     *
     * @param program a class of the program's: what comes from where it does may be in there, too
     */
    public static HeapCalls named(RemoteSpace space, Class<?> program) {
        return named(space, program, program);
    }

    /**
     * As {@link #named(RemoteSpace, Class)}.
     *
     * @param type what is shared: a class of the program's, of a library, or of the JDK
     */
    public static HeapCalls named(RemoteSpace space, Class<?> program, Class<?> type) {
        ClassLoader loader = loader(program, type);
        return of(space, new SharedValues(trusted(loader, program, type), loader));
    }

    /** As {@link #named}, for a program whose shared classes aren't woven: it may use them only as {@link org.gridspace.task.heap.SharedHeap#within} does. */
    public static HeapCalls plain(RemoteSpace space, Class<?> program, Class<?> type) {
        ClassLoader loader = loader(program, type);
        return of(space, SharedValues.plain(trusted(loader, program, type), loader));
    }

    private static TrustedNames trusted(ClassLoader loader, Class<?>... programs) {
        EntryCodec codec = SpaceClients.codec();
        for (Class<?> each : programs) {
            codec.trust(each);
        }
        return new TrustedNames(codec, loader);
    }

    /** The program's, which knows more than that of a library or the JDK does, unless the type is another one there. */
    private static ClassLoader loader(Class<?> program, Class<?> type) {
        ClassLoader its = program.getClassLoader();
        try {
            return Class.forName(type.getName(), false, its) == type ? its : type.getClassLoader();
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
        HeapStep asked = step;
        while (true) {
            HeapStep now = asked;
            Reply reply = ask(step, (sequence, version) -> new HeapRequest.Sync(sequence, now).in(version));
            if (!(reply instanceof Reply.Withdrawn)) {
                return HeapAnswers.news(reply);
            }
            asked = step.after(
                    Long.MAX_VALUE); // it was interrupted before it was sent, and all but the waiting is still to
            // be done
        }
    }

    @Override
    public HeapStretch read(HeapReading reading) {
        return HeapAnswers.stretch(ask(null, (sequence, version) -> new HeapRequest.ReadHeap(sequence, reading)));
    }

    /**
     * The heap of this name, which is made if there is none.
     *
     * @param name 1 to 256 characters
     * @param leaseMillis how long it stays at least from now on; steps in it renew that
     * @throws HeapFailure as {@link #read} does
     */
    public HeapId find(String name, long leaseMillis) {
        Session.Name random = Session.Name.random(client().machine());
        var proposed = new HeapId(random.high(), random.low());
        return HeapAnswers.heap(
                ask(null, (sequence, version) -> new HeapRequest.FindHeap(sequence, name, proposed, leaseMillis)));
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
    public Object session() {
        return present;
    }

    @Override
    public RuntimeException lost(HeapFailure failure) {
        return new LeaseExpired(String.valueOf(failure.getMessage()), failure);
    }

    /** Asks until there is a reply, in one session after the other. {@code step} is null for what may be done any number of times. */
    private Reply ask(@Nullable HeapStep step, Asking request) {
        while (true) {
            SpaceClient client = client();
            Session session = open(client);
            present = session;
            var call = new HeapCall(session, true);
            long sequence = session.submit(number -> request.under(number, session.version()), 0, call);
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

    /** What a lost session means for a step; null if that can be asked again. */
    private static @Nullable HeapFailure lost(@Nullable HeapStep step, Exception problem) {
        boolean happenedNot = problem instanceof ConnectException;
        if (step != null && step.hasEffect() && !happenedNot) {
            return new HeapFailure(
                    Reason.UNREACHABLE,
                    "the space was out of reach for too long, and whether it has what this thread changed isn't known: "
                            + Outcomes.text(problem),
                    problem);
        } else if (step != null && !step.held().isEmpty()) {
            return new HeapFailure(
                    Reason.LOST,
                    "this process wasn't heard of for too long, so others may have the monitors that this thread was in; nothing that it changed there since was kept",
                    problem);
        }
        return null;
    }

    /** Whatever is asked from now on fails, and so does what waits once its connection ends. */
    public void close() {
        closed = true;
    }

    private SpaceClient client() {
        if (closed) {
            throw unreachable(new ConnectException("its grid was closed"));
        }
        try {
            return source.client();
        } catch (RemoteException e) {
            throw unreachable(e);
        }
    }

    /** The present session, once it's known what the space can do. */
    private static Session open(SpaceClient client) {
        if (client.isClosed()) {
            throw unreachable(new ConnectException("its client was closed"));
        }
        Session present = client.session();
        if (present.version() >= SINCE) {
            return present;
        }
        try {
            present = client.opened();
        } catch (ConnectException e) {
            throw unreachable(e);
        }
        if (present.version() < SINCE) {
            throw new HeapFailure(
                    Reason.REFUSED,
                    "the space " + client.address() + " has no shared objects before all of its hosts run this release",
                    null);
        }
        return present;
    }

    private static HeapFailure unreachable(Exception problem) {
        SpaceClients.awaitExit();
        String why = Outcomes.text(problem);
        return new HeapFailure(
                Reason.UNREACHABLE,
                "the space can't be reached: " + why + (why.endsWith(HAPPENED_NOT) ? "" : HAPPENED_NOT),
                problem);
    }
}
