package com.sun.jini.jeri.internal.runtime;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.rmi.Remote;
import java.util.Map;
import net.jini.id.Uuid;
import net.jini.jeri.BasicInvocationHandler;
import net.jini.jeri.BasicJeriExporter;
import net.jini.jeri.BasicObjectEndpoint;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the objects that this process has exported with {@link BasicJeriExporter}. JERI references them only weakly,
 * so code that relies on a stub must also keep a reference to the exported object. Stateless.
 */
@NullMarked
public final class ExportedObjects {
    private ExportedObjects() {}

    /** Returns the object that a stub calls, or null if that object is not in this process. */
    public static @Nullable Remote behind(Object stub) {
        if (Proxy.isProxyClass(stub.getClass())
                && Proxy.getInvocationHandler(stub) instanceof BasicInvocationHandler handler
                && handler.getObjectEndpoint() instanceof BasicObjectEndpoint end) {
            Uuid id = end.getObjectIdentifier();
            return find(id);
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
            throw new LinkageError("unsupported version of JERI: an expected internal field is not accessible", e);
        }
    }
}
