package org.gridspace.tracker;

import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.rmi.RemoteException;
import java.rmi.ServerException;
import java.rmi.UnexpectedException;
import java.rmi.server.RemoteObjectInvocationHandler;
import net.jini.core.event.RemoteEvent;
import net.jini.core.event.RemoteEventListener;
import net.jini.core.event.UnknownEventException;

/**
 * Wraps an event listener that was exported through Java RMI, and calls it with {@link RmiCall} instead of through its
 * RMI stub. The stub is still kept, so that the listener's process knows that the listener is in use. Serializing this
 * wrapper writes the stub instead. Immutable.
 */
final class RmiListenerAdapter implements RemoteEventListener, Serializable {
    private static final long serialVersionUID = 1L;

    /** The RMI method hash of {@code notify(RemoteEvent)}. */
    private static final long NOTIFY = 0x0e78bd0be079883cL;

    private final RemoteEventListener stub;
    private final transient RmiCall call;

    private RmiListenerAdapter(RemoteEventListener stub, RmiCall call) {
        this.stub = stub;
        this.call = call;
    }

    /** Returns whether the listener is a Java RMI stub. */
    static boolean isStub(Object listener) {
        return Proxy.isProxyClass(listener.getClass())
                && Proxy.getInvocationHandler(listener) instanceof RemoteObjectInvocationHandler;
    }

    /**
     * Wraps a Java RMI stub.
     *
     * @throws RemoteException if the listener is not reached over plain TCP
     */
    static RmiListenerAdapter of(RemoteEventListener stub) throws RemoteException {
        var handler = (RemoteObjectInvocationHandler) Proxy.getInvocationHandler(stub);
        try {
            return new RmiListenerAdapter(stub, RmiCall.to(handler.getRef()));
        } catch (IOException e) {
            throw new RemoteException(e.getMessage(), e);
        }
    }

    @Override
    public void notify(RemoteEvent event) throws UnknownEventException, RemoteException {
        Throwable thrown = call.invoke(NOTIFY, event).orElse(null);
        if (thrown instanceof UnknownEventException e) {
            throw e;
        } else if (thrown instanceof RemoteException e) {
            throw e;
        } else if (thrown != null) {
            throw new ServerException(
                    "the remote listener threw an exception", new UnexpectedException(thrown.toString()));
        }
    }

    private Object writeReplace() {
        return stub;
    }

    /** Compares the stubs, so that Reggie delivers the events for one listener one at a time. */
    @Override
    public boolean equals(Object other) {
        return other instanceof RmiListenerAdapter listener && listener.stub.equals(stub);
    }

    @Override
    public int hashCode() {
        return stub.hashCode();
    }

    @Override
    public String toString() {
        return call.toString();
    }
}
