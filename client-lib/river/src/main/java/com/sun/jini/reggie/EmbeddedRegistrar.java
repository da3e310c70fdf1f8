package com.sun.jini.reggie;

import com.sun.jini.reliableLog.ReliableLog;
import java.io.IOException;
import java.lang.reflect.Field;
import java.rmi.RemoteException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jini.config.Configuration;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceRegistrar;
import org.jspecify.annotations.NullMarked;

/**
 * Reggie started from a {@link Configuration} object instead of a file, persistent or not. Thread-safe, as Reggie is.
 *
 * <p>Reggie knows one way to end: {@code destroy()}, which also deletes what it has stored. That is what administrators call. {@link #stop} ends it the same
 * way but takes its log away before, so that a persistent one finds its registrations again.
 */
@NullMarked
public final class EmbeddedRegistrar extends RegistrarImpl {
    private final CountDownLatch ended;
    private final Administered administered;
    private final AtomicBoolean ending = new AtomicBoolean();

    /** Hears what administrators do to it, on a thread that mustn't wait for it. */
    public interface Administered {
        /**
         * They are about to add these attributes, or to change those that match them.
         *
         * @throws SecurityException if they mustn't
         */
        void check(Entry[] attributes);

        /** It ends, and what it has stored is deleted. */
        void destroyed();

        /** It answers discovery at another port. */
        void moved() throws IOException;
    }

    private EmbeddedRegistrar(
            Configuration configuration, boolean persistent, CountDownLatch ended, Administered administered)
            throws Exception {
        super(configuration, persistent, service -> {
            ended.countDown();
            return true;
        });
        this.ended = ended;
        this.administered = administered;
    }

    /**
     * Starts Reggie.
     *
     * @param persistent whether it keeps its registrations in the directory {@code persistenceDirectory} of the
     *     configuration
     * @throws IOException if it can't listen or its data can't be read
     */
    public static EmbeddedRegistrar start(Configuration configuration, boolean persistent, Administered administered)
            throws IOException {
        try {
            return new EmbeddedRegistrar(configuration, persistent, new CountDownLatch(1), administered);
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("The lookup service doesn't start: " + e.getMessage(), e);
        }
    }

    /** The proxy that clients get by discovery; usable in this process, too. */
    public ServiceRegistrar registrar() throws IOException {
        return (ServiceRegistrar) getServiceProxy();
    }

    /** Has the service listed with this attribute, in place of any that the template matches. */
    public void describe(Entry template, Entry attribute) throws RemoteException {
        super.modifyLookupAttributes(new Entry[] {template}, new Entry[] {null});
        super.addLookupAttributes(new Entry[] {attribute});
    }

    @Override
    public void addLookupAttributes(Entry[] attributes) throws RemoteException {
        administered.check(attributes);
        super.addLookupAttributes(attributes);
    }

    @Override
    public void modifyLookupAttributes(Entry[] templates, Entry[] attributes) throws RemoteException {
        administered.check(templates);
        administered.check(attributes);
        super.modifyLookupAttributes(templates, attributes);
    }

    @Override
    public void destroy() throws RemoteException {
        if (ending.compareAndSet(false, true)) {
            super.destroy();
            administered.destroyed();
        }
    }

    @Override
    public void setUnicastPort(int port) throws IOException {
        super.setUnicastPort(port);
        administered.moved();
    }

    /**
     * Ends the service and keeps what a persistent one has stored, unless an administrator has ended it.
     *
     * @return whether everything has ended within the time
     */
    public boolean stop(long timeoutMillis) throws IOException, InterruptedException {
        ReliableLog log = null;
        if (ending.compareAndSet(false, true)) {
            log = takeLog();
            super.destroy();
        }
        boolean complete = ended.await(timeoutMillis, TimeUnit.MILLISECONDS);
        if (log != null) {
            log.close();
        }
        return complete;
    }

    private ReliableLog takeLog() throws IOException {
        try {
            Field field = RegistrarImpl.class.getDeclaredField("log");
            field.setAccessible(true);
            ReliableLog log = (ReliableLog) field.get(this);
            field.set(this, null);
            return log;
        } catch (ReflectiveOperationException e) {
            throw new IOException("Reggie's log is out of reach, its data would be deleted", e);
        }
    }
}
