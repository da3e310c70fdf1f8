package org.gridspace.client;

import com.sun.jini.jeri.internal.runtime.ExportedObjects;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.rmi.MarshalledObject;
import java.rmi.Remote;
import java.rmi.server.RemoteObjectInvocationHandler;
import java.util.List;
import net.jini.core.event.RemoteEvent;
import net.jini.core.event.RemoteEventListener;
import net.jini.io.MarshalledInstance;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/** Converts a space's events to Jini events and passes them to a {@link RemoteEventListener}. Immutable. */
@SuppressWarnings("rawtypes")
final class JiniListenerAdapter implements EventReceiver {
    private static final System.Logger LOG = System.getLogger(JiniListenerAdapter.class.getName());

    private final RemoteSpace source;
    private final RemoteEventListener listener;
    private final boolean isStub;
    private final @Nullable MarshalledObject handback;
    /**
     * Strong reference to the local object behind the listener's stub. The exporter does not keep that object
     * reachable, and the code that registered it may not either.
     */
    @SuppressWarnings({"unused", "FieldCanBeLocal"})
    private final @Nullable Remote exportedTarget;

    JiniListenerAdapter(RemoteSpace source, RemoteEventListener listener, @Nullable MarshalledObject handback) {
        this.source = source;
        this.listener = serialized(listener);
        this.isStub = this.listener != listener || Proxy.isProxyClass(listener.getClass());
        this.handback = handback;
        this.exportedTarget = ExportedObjects.behind(this.listener);
    }

    @Override
    public void receive(long registration, long sequenceNumber, boolean visibility, @Nullable PackedEntry entry)
            throws Exception {
        listener.notify(
                entry == null
                        ? new RemoteEvent(source, registration, sequenceNumber, handback)
                        : new EntryAvailable(source, registration, sequenceNumber, handback, visibility, entry));
    }

    @Override
    public boolean letsCallersGoOn() {
        return true;
    }

    /** Returns whether the listener is a stub that other processes can also call. */
    boolean isStub() {
        return isStub;
    }

    /** Returns the serialized listener. */
    byte[] listenerBytes() throws IOException {
        return bytes(listener);
    }

    /** Returns the serialized handback, or an empty array if there is none. */
    byte[] handbackBytes() throws IOException {
        return handback == null ? new byte[0] : bytes(handback);
    }

    private static byte[] bytes(Object object) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        return bytes.toByteArray();
    }

    /**
     * Returns a serialized and deserialized copy of the listener if that is of a different class, such as the stub of
     * an exported listener. Otherwise, or if the listener cannot be serialized, returns the listener itself, which is
     * then called directly in this process.
     */
    private static RemoteEventListener serialized(RemoteEventListener listener) {
        try {
            if (ReplacementProbe.of(listener).getClass() == listener.getClass() && !isRmiStub(listener)) {
                return listener; // do not copy: a copy of a java.rmi server would export itself
            }
            Object copy =
                    new MarshalledInstance(listener).get(listener.getClass().getClassLoader(), false, null, List.of());
            return copy instanceof RemoteEventListener other ? other : listener;
        } catch (IOException | ClassNotFoundException | RuntimeException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot serialize an event listener, so this process will call the listener object itself instead of a stub: {0}",
                    e.toString());
            return listener;
        }
    }

    /**
     * Returns whether the listener is a Java RMI stub. Such a stub keeps its target reachable only after
     * deserialization.
     */
    private static boolean isRmiStub(RemoteEventListener listener) {
        return Proxy.isProxyClass(listener.getClass())
                && Proxy.getInvocationHandler(listener) instanceof RemoteObjectInvocationHandler;
    }

    /** Determines which object would be serialized in place of a given object, without writing any output. */
    private static final class ReplacementProbe extends ObjectOutputStream {
        private @Nullable Object found;

        private ReplacementProbe() throws IOException {
            super(OutputStream.nullOutputStream());
            enableReplaceObject(true);
        }

        static Object of(Object object) throws IOException {
            try (var probe = new ReplacementProbe()) {
                try {
                    probe.writeObject(object);
                } catch (ProbeFinishedException e) {
                    LOG.log(System.Logger.Level.TRACE, "determined the serialized form of an event listener");
                }
                return probe.found == null ? object : probe.found;
            }
        }

        @Override
        protected Object replaceObject(Object object) throws IOException {
            if (found == null) { // the stream calls this again to write the exception
                found = object;
            }
            throw new ProbeFinishedException();
        }
    }

    /** Aborts serialization as soon as the replacement object is known. */
    private static final class ProbeFinishedException extends IOException {
        private static final long serialVersionUID = 1L;
    }
}
