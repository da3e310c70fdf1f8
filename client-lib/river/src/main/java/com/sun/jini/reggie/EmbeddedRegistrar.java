package com.sun.jini.reggie;

import com.sun.jini.reliableLog.ReliableLog;
import com.sun.jini.thread.ReadersWriter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import net.jini.config.Configuration;
import net.jini.core.entry.Entry;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceRegistration;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.id.Uuid;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs Reggie, River's lookup service, from a {@link Configuration} object instead of a file, with or without
 * persistence. Thread-safe, like Reggie.
 *
 * <p>Reggie's only way to shut down is {@code destroy()}, which administrators call and which also deletes the stored
 * data. {@link #stop} shuts down in the same way but detaches the log first, so that a persistent registrar recovers
 * its registrations at the next start.
 */
@NullMarked
public final class EmbeddedRegistrar extends RegistrarImpl {
    private final CountDownLatch ended;
    private final Administered administered;
    private final AtomicBoolean ending = new AtomicBoolean();
    private volatile @Nullable RegistrationPolicy policy;
    private volatile Consumer<ServiceID> watcher = id -> {};

    /** Receives the actions of administrators on the registrar. The callbacks must not wait for the registrar. */
    public interface Administered {
        /**
         * Checks attributes that an administrator is about to add, or templates of attributes that are about to be
         * changed.
         *
         * @throws SecurityException if the change is not allowed
         */
        void check(Entry[] attributes);

        /** Called when the registrar is being destroyed and its stored data deleted. */
        void destroyed();

        /** Called when the registrar's unicast discovery port has changed. */
        void moved() throws IOException;
    }

    private EmbeddedRegistrar(
            Configuration configuration,
            boolean persistent,
            CountDownLatch ended,
            Administered administered,
            RegistrationPolicy policy)
            throws Exception {
        super(configuration, persistent, service -> {
            ended.countDown();
            return true;
        });
        this.ended = ended;
        this.administered = administered;
        this.policy = policy;
    }

    /**
     * Starts Reggie.
     *
     * @param persistent whether to store the registrations in the directory {@code persistenceDirectory} of the
     *     configuration
     * @throws IOException if Reggie cannot listen or cannot read its data
     */
    public static EmbeddedRegistrar start(
            Configuration configuration, boolean persistent, Administered administered, RegistrationPolicy policy)
            throws IOException {
        try {
            return new EmbeddedRegistrar(configuration, persistent, new CountDownLatch(1), administered, policy);
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("Cannot start the lookup service: " + e.getMessage(), e);
        }
    }

    /** Returns the proxy that clients receive through discovery. It can also be used in this process. */
    public ServiceRegistrar registrar() throws IOException {
        return (ServiceRegistrar) getServiceProxy();
    }

    /** Adds an attribute to the lookup service's own registration, replacing all attributes that match the template. */
    public void describe(Entry template, Entry attribute) throws RemoteException {
        super.modifyLookupAttributes(new Entry[] {template}, new Entry[] {null});
        super.addLookupAttributes(new Entry[] {attribute});
        watcher.accept(((ServiceRegistrar) getServiceProxy()).getServiceID());
    }

    /** Returns the groups to which the lookup service belongs. */
    public String[] groups() throws RemoteException {
        return getMemberGroups();
    }

    /**
     * Reports the ID of each present registration, and from now on of each one that is added, changed, cancelled or
     * expires. Reggie's own events are unsuitable: their listeners are stored in its log, and their leases end.
     *
     * @param listener may run under Reggie's lock, so it must neither block nor call the lookup service
     */
    public void watch(Consumer<ServiceID> listener) throws IOException {
        try {
            var lock = (ReadersWriter) field("concurrentObj").get(this);
            Field registrations = field("serviceByID");
            lock.writeLock();
            try {
                watcher = listener;
                var watched = new WatchedMap(listener);
                ((Map<?, ?>) registrations.get(this)).forEach(watched::put);
                registrations.set(this, watched);
            } finally {
                lock.writeUnlock();
            }
        } catch (ReflectiveOperationException e) {
            throw new IOException("Cannot watch the registrations, because Reggie's table is not accessible", e);
        }
    }

    /** Reggie's table of registrations by ID, which it changes only with these two methods. */
    private static final class WatchedMap extends HashMap<Object, Object> {
        private static final long serialVersionUID = 1L;

        private final transient Consumer<ServiceID> listener;

        WatchedMap(Consumer<ServiceID> listener) {
            this.listener = listener;
        }

        @Override
        public @Nullable Object put(Object id, Object registration) {
            listener.accept((ServiceID) id);
            return super.put(id, registration);
        }

        @Override
        public @Nullable Object remove(Object id) {
            listener.accept((ServiceID) id);
            return super.remove(id);
        }
    }

    @Override
    public ServiceRegistration register(Item item, long leaseMillis) throws NoSuchObjectException {
        RegistrationPolicy rules = policy();
        synchronized (rules) {
            try {
                MarshalledItem admitted = rules.admit(new MarshalledItem(item), replacedBy(item), this::isRegistered);
                ServiceRegistration registration = super.register(admitted.item(), leaseMillis);
                rules.registered(registration.getServiceID());
                return registration;
            } catch (NoSuchObjectException e) {
                throw e;
            } catch (RemoteException e) {
                throw new IllegalArgumentException(
                        "the tracker cannot read the service item to check the registration", e);
            }
        }
    }

    /** Returns the items that Reggie would replace: the one with the same ID or, without an ID, the same proxy. */
    private List<MarshalledItem> replacedBy(Item item) throws RemoteException {
        return items(item.serviceID).stream()
                .filter(other -> item.serviceID != null || other.item().service.equals(item.service))
                .toList();
    }

    /** Returns the item with the given ID, or all items if the ID is null. */
    public List<MarshalledItem> items(@Nullable ServiceID id) throws RemoteException {
        List<?> found = lookup(new Template(new ServiceTemplate(id, null, null)), Integer.MAX_VALUE).items;
        return found.stream().map(item -> new MarshalledItem((Item) item)).toList();
    }

    private boolean isRegistered(ServiceID id) {
        try {
            return !items(id).isEmpty();
        } catch (RemoteException e) {
            return false; // the lookup service has stopped
        }
    }

    @Override
    public void addAttributes(ServiceID id, Uuid lease, EntryRep[] added)
            throws NoSuchObjectException, UnknownLeaseException {
        synchronized (policy()) {
            checkChange(id, before -> before.with(forms(added)));
            super.addAttributes(id, lease, added);
            watcher.accept(id);
        }
    }

    @Override
    public void modifyAttributes(ServiceID id, Uuid lease, EntryRep[] templates, EntryRep[] changes)
            throws NoSuchObjectException, UnknownLeaseException {
        synchronized (policy()) {
            checkChange(id, before -> before.modified(forms(templates), forms(changes)));
            super.modifyAttributes(id, lease, templates, changes);
            watcher.accept(id);
        }
    }

    @Override
    public void setAttributes(ServiceID id, Uuid lease, EntryRep[] attributes)
            throws NoSuchObjectException, UnknownLeaseException {
        synchronized (policy()) {
            checkChange(id, before -> forms(attributes));
            super.setAttributes(id, lease, attributes);
            watcher.accept(id);
        }
    }

    private static AttributeForms forms(EntryRep @Nullable [] attributes) {
        return attributes == null ? AttributeForms.NONE : AttributeForms.of(Arrays.stream(attributes));
    }

    private void checkChange(ServiceID id, UnaryOperator<AttributeForms> change) throws NoSuchObjectException {
        try {
            for (MarshalledItem item : items(Objects.requireNonNull(id))) {
                policy().checkChange(item.withAttributes(change.apply(item.attributes())));
            }
        } catch (NoSuchObjectException e) {
            throw e;
        } catch (RemoteException e) {
            throw new IllegalArgumentException("the tracker cannot read the lookup attributes to check the change", e);
        }
    }

    /** Returns the policy. Reggie accepts calls from its own constructor on, before this class has set its fields. */
    private RegistrationPolicy policy() throws NoSuchObjectException {
        getLocator(); // waits until Reggie has started, and fails if it cannot
        RegistrationPolicy present = policy;
        while (present == null) {
            Thread.onSpinWait();
            present = policy;
        }
        return present;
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
     * Stops the service. The data of a persistent registrar is kept, unless an administrator has destroyed it.
     *
     * @return whether the service has stopped completely within the timeout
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

    private static Field field(String name) throws NoSuchFieldException {
        Field field = RegistrarImpl.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private ReliableLog takeLog() throws IOException {
        try {
            Field field = field("log");
            ReliableLog log = (ReliableLog) field.get(this);
            field.set(this, null);
            return log;
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "Cannot stop the lookup service without deleting its data,"
                            + " because Reggie's log is not accessible",
                    e);
        }
    }
}
