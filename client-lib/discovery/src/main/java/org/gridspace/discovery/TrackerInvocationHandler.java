package org.gridspace.discovery;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.lang.reflect.Method;
import java.util.Collection;
import net.jini.core.constraint.MethodConstraints;
import net.jini.jeri.BasicInvocationHandler;
import net.jini.jeri.BasicObjectEndpoint;
import net.jini.jeri.ObjectEndpoint;
import net.jini.jeri.OutboundRequest;
import org.gridspace.keys.Identity;

/**
 * Calls a tracker and passes the caller's identity and session on to the stubs in the replies, such as those in leases and
 * registrations. Thread-safe.
 */
final class TrackerInvocationHandler extends BasicInvocationHandler {
    private static final long serialVersionUID = 1L;

    private final transient Identity identity;

    TrackerInvocationHandler(BasicInvocationHandler other, MethodConstraints constraints, Identity identity) {
        super(other, constraints);
        this.identity = identity;
    }

    @Override
    protected TrackerInvocationHandler setClientConstraints(MethodConstraints constraints) {
        return new TrackerInvocationHandler(this, constraints, identity);
    }

    @Override
    @SuppressWarnings("rawtypes") // River's signature
    protected ObjectInputStream createMarshalInputStream(
            Object proxy, Method method, OutboundRequest request, boolean integrity, Collection context)
            throws IOException {
        ObjectEndpoint own = getObjectEndpoint();
        return new TrackerReplyInput(
                request.getResponseInputStream(), proxy.getClass().getClassLoader(), context, identity) {
            @Override
            protected Object resolveObject(Object read) throws IOException {
                return isSameObject(read, own) ? own : super.resolveObject(read);
            }
        };
    }

    /** Returns whether a stub in a reply calls the same object as one that uses a session. */
    private static boolean isSameObject(Object read, ObjectEndpoint own) {
        return read instanceof BasicObjectEndpoint other
                && own instanceof BasicObjectEndpoint object
                && object.getEndpoint() instanceof SessionEndpoint
                && object.getObjectIdentifier().equals(other.getObjectIdentifier());
    }

    /** Serializes River's own handler, so that the receiver does not need this class. */
    private Object writeReplace() {
        return new BasicInvocationHandler(this, getClientConstraints());
    }
}
