package org.gridspace.jeri;

import java.io.ObjectInputFilter;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Of what a proxy of a manager, participant or listener may consist that is read here: a JERI dynamic proxy of Jini's interfaces, Mahalo's
 * proxy or our own. Remembers what it rejected. One for each object that is read; confined to the reading thread.
 */
public final class ProxyFilter implements ObjectInputFilter {
    private static final long MAX_BYTES = 64 << 10;
    private static final long MAX_REFERENCES = 1_000;
    private static final long MAX_DEPTH = 24;
    private static final long MAX_ARRAY = 256;

    private static final Set<String> CLASSES = Set.of(
            "com.sun.jini.mahalo.TxnMgrProxy",
            "com.sun.jini.mahalo.TxnMgrProxy$ConstrainableTxnMgrProxy",
            "java.lang.Object", // arrays of it, in which immutable lists have their elements
            "java.lang.String",
            "java.util.CollSer", // an immutable list, and what becomes of it
            "java.util.ImmutableCollections$List12",
            "java.util.ImmutableCollections$ListN",
            "java.util.UUID",
            "net.jini.constraint.BasicMethodConstraints",
            "net.jini.constraint.BasicMethodConstraints$MethodDesc",
            "net.jini.id.Uuid",
            "net.jini.id.UuidFactory$Impl",
            "net.jini.jeri.BasicInvocationHandler",
            "net.jini.jeri.BasicObjectEndpoint",
            "net.jini.jeri.tcp.TcpEndpoint",
            "org.gridspace.client.RelayedManager",
            "org.gridspace.client.SpaceAddress",
            "org.gridspace.client.SpaceAddress$Replica",
            "org.gridspace.client.SpaceTransactions",
            "org.gridspace.keys.GridSockets",
            "org.gridspace.server.stranger.GuardedHandler");

    private static final String CONSTRAINTS = "net.jini.core.constraint.";
    private static final List<String> INTERFACES = List.of("net.jini.", "com.sun.jini.");

    private @Nullable String rejected;

    @Override
    public Status checkInput(FilterInfo info) {
        if (info.streamBytes() > MAX_BYTES
                || info.references() > MAX_REFERENCES
                || info.depth() > MAX_DEPTH
                || info.arrayLength() > MAX_ARRAY) {
            return Status.REJECTED;
        }
        Class<?> type = info.serialClass();
        if (type == null) {
            return Status.UNDECIDED;
        }
        if (isAllowed(type)) {
            return Status.ALLOWED;
        }
        rejected = type.getName();
        return Status.REJECTED;
    }

    /** The class that was the reason for a rejection, null if there was none or it was something else. */
    public @Nullable String rejected() {
        return rejected;
    }

    /** Whether an object of this class may be a part of one. */
    public static boolean isAllowed(Class<?> declared) {
        Class<?> type = declared;
        while (type.isArray()) {
            type = type.getComponentType();
        }
        String name = type.getName();
        if (type.isInterface()) {
            return name.equals("java.rmi.Remote") || INTERFACES.stream().anyMatch(name::startsWith);
        }
        // A proxy's interfaces are asked for one by one, before the proxy and its superclass.
        return type.isPrimitive()
                || type == Proxy.class
                || Proxy.isProxyClass(type)
                || CLASSES.contains(name)
                || name.startsWith(CONSTRAINTS) && name.indexOf('.', CONSTRAINTS.length()) < 0;
    }
}
