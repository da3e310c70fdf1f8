package com.sun.jini.jeri.internal.runtime;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.rmi.Remote;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.Map;
import net.jini.id.Uuid;
import net.jini.jeri.BasicInvocationHandler;
import net.jini.jeri.BasicJeriExporter;
import net.jini.jeri.BasicObjectEndpoint;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The objects that this process has exported by {@link BasicJeriExporter}. JERI holds them weakly: whoever counts on a stub holds what is behind it, too. Stateless.
 */
@NullMarked
public final class ExportedObjects {
    private ExportedObjects() {}

    /** What a stub calls, if that is an object of this process. */
    @SuppressWarnings("removal") // until no runtime has a security manager any more
    public static @Nullable Remote behind(Object stub) {
        if (Proxy.isProxyClass(stub.getClass())
                && Proxy.getInvocationHandler(stub) instanceof BasicInvocationHandler handler
                && handler.getObjectEndpoint() instanceof BasicObjectEndpoint end) {
            Uuid id = end.getObjectIdentifier();
            return AccessController.doPrivileged((PrivilegedAction<@Nullable Remote>) () -> find(id));
        }
        return null;
    }

    private static @Nullable Remote find(Uuid id) {
        var table = (BasicExportTable) value(BasicJeriExporter.class, "table", null);
        var bindings = (Map<?, ?>) value(BasicExportTable.class, "listenPool", table);
        for (Object binding : bindings.values()) {
            if (((Binding) binding).getRequestDispatcher() instanceof DgcRequestDispatcher dispatcher) {
                Target target = dispatcher.get(id);
                if (target != null) {
                    return ((ImplRefManager.ImplRef) value(Target.class, "implRef", target)).getImpl();
                }
            }
        }
        return null;
    }

    private static Object value(Class<?> type, String name, @Nullable Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this isn't the JERI that it was written for", e);
        }
    }
}
