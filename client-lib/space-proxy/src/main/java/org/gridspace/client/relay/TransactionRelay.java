package org.gridspace.client.relay;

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
import org.gridspace.keys.Identity;

/**
 * Forwards calls from spaces to a transaction manager or participant whose proxy can be used only in this process. The
 * relay stays exported until it is closed or no longer referenced. Thread-safe.
 *
 * @param <T> the Jini interface that spaces call
 */
public final class TransactionRelay<T extends Remote> implements InvocationHandler, AutoCloseable {
    private final Exporter exporter;
    /** Strong reference to the exported object, which the exporter does not keep reachable. */
    private final T exportedProxy;

    private final T stub;
    private volatile T target;

    /**
     * Exports a relay that spaces can reach at the given host address.
     *
     * @param methods the names of the methods to forward
     */
    public TransactionRelay(Class<T> type, Set<String> methods, String host, Identity member, T target)
            throws ExportException {
        this.target = target;
        this.exportedProxy =
                type.cast(Proxy.newProxyInstance(TransactionRelay.class.getClassLoader(), new Class<?>[] {type}, this));
        this.exporter = new GuardedExport(methods::contains, method -> new ProxyFilter(), member).on(host, host);
        this.stub = type.cast(exporter.export(exportedProxy));
    }

    /** Returns the stub to send to a space. */
    public T stub() {
        return stub;
    }

    /** Forwards future calls to the given proxy, which may have a more recent address of its service. */
    public void setTarget(T latest) {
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
            throw new RemoteException("a transaction call that this process forwarded for the space failed with "
                    + e.getCause()); // the space may lack the cause's class
        }
    }
}
