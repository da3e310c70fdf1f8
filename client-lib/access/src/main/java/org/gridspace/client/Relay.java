package org.gridspace.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.rmi.server.ExportException;
import java.util.Set;
import net.jini.core.transaction.TransactionException;
import net.jini.export.Exporter;
import org.gridspace.jeri.GuardedExport;
import org.gridspace.jeri.ProxyFilter;

/**
 * Passes on what spaces ask somebody whose proxy is used in this process only. Exported as long as it is referenced, at most until it's closed.
 * Thread-safe.
 *
 * @param <T> Jini's interface for what is asked
 */
final class Relay<T extends Remote> implements InvocationHandler, AutoCloseable {
    private final Exporter exporter;
    /** The export doesn't keep it. */
    private final T asked;

    private final T stub;
    private volatile T target;

    /**
     * One that spaces reach at this address.
     *
     * @param methods those that are passed on
     */
    Relay(Class<T> type, Set<String> methods, String host, T target) throws ExportException {
        this.target = target;
        this.asked = type.cast(Proxy.newProxyInstance(Relay.class.getClassLoader(), new Class<?>[] {type}, this));
        this.exporter = new GuardedExport(methods::contains, method -> new ProxyFilter()).on(host, host);
        this.stub = type.cast(exporter.export(asked));
    }

    /** What a space gets. */
    T stub() {
        return stub;
    }

    /** From here on that proxy is asked, which may know better where its service is. */
    void ask(T latest) {
        target = latest;
    }

    @Override
    public void close() {
        exporter.unexport(true);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this, arguments);
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof TransactionException problem) {
                throw problem;
            }
            throw new RemoteException("it failed with " + e.getCause()); // whose class the space may not know
        }
    }
}
