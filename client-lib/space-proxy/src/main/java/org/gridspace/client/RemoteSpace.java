package org.gridspace.client;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.rmi.ConnectException;
import java.rmi.MarshalException;
import java.rmi.MarshalledObject;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import net.jini.admin.Administrable;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.event.EventRegistration;
import net.jini.core.event.RemoteEventListener;
import net.jini.core.lease.Lease;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionException;
import net.jini.entry.UnusableEntriesException;
import net.jini.id.ReferentUuid;
import net.jini.id.ReferentUuids;
import net.jini.id.Uuid;
import net.jini.id.UuidFactory;
import net.jini.space.JavaSpace05;
import net.jini.space.MatchSet;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.BatchArguments;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.codec.UnstorableValue;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * The proxy of a space, which implements {@code JavaSpace05} using the process's shared {@link SpaceClient}. Two
 * proxies are equal if they refer to the same space. A serialized proxy carries the space's address, its administration
 * stub and the locks that guard its operations. Thread-safe.
 *
 * <p>In addition to the JavaSpaces specification, this class guarantees the following:
 *
 * <ul>
 *   <li>Entries of one class are taken in the order in which they were written.
 *   <li>A {@link MarshalException} means that a field's value cannot be serialized, or would not come back. The
 *       operation had no effect.
 *   <li>A {@link java.rmi.ConnectException} means that the operation had no effect and can safely be retried.
 *   <li>A {@link RemoteException} caused by {@link RequestRefused} means that the operation had no effect.
 *   <li>Any other {@code RemoteException} means that the outcome is unknown. This happens only when the session was
 *       lost, and the cause is then {@link org.gridspace.failure.SessionLost}.
 *   <li>An interrupted read or take is first withdrawn from the space. If it has found an entry anyway, the entry is
 *       returned with the thread's interrupt status set.
 *   <li>{@code Lease.ANY} means 24 hours, and {@code Lease.FOREVER} is granted. An entry with a lease of 0 expires
 *       before it becomes visible.
 * </ul>
 */
@PublicApi
@SuppressWarnings("rawtypes")
public final class RemoteSpace implements JavaSpace05, Administrable, ReferentUuid, Serializable {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOG = System.getLogger(RemoteSpace.class.getName());

    private final SpaceAddress address;
    private final @Nullable SpaceControl control;
    private final @Nullable Guards guards;

    /** Null stands for the default of the process, as in a deserialized copy. */
    private final transient @Nullable Identity identity;

    /** Null if nothing but the proxy's address is known, as in a deserialized copy. */
    private transient volatile @Nullable Supplier<SpaceClient> finder;

    private transient volatile @Nullable RemoteSpace successor;
    private transient volatile DeclaredThrottles throttles = new DeclaredThrottles();

    /** Creates a proxy for the space at the given address. It connects on first use. */
    @Internal
    public RemoteSpace(SpaceAddress address) {
        this(address, null);
    }

    /**
     * Creates the proxy that a host registers with trackers.
     *
     * @param control the stub through which administrators call the host, or null
     */
    @Internal
    public RemoteSpace(SpaceAddress address, @Nullable SpaceControl control) {
        this(address, control, null, null);
    }

    /** Creates a proxy that connects with the given identity. A serialized copy does not keep the identity. */
    @Internal
    public RemoteSpace(SpaceAddress address, @Nullable SpaceControl control, Identity identity) {
        this(address, control, null, identity);
    }

    private RemoteSpace(
            SpaceAddress address,
            @Nullable SpaceControl control,
            @Nullable Guards guards,
            @Nullable Identity identity) {
        this.identity = identity;
        this.address = address;
        this.control = control;
        this.guards = guards;
    }

    /**
     * Returns a proxy of the same space that makes changes only while the given lock is held with the given fencing
     * token. Any guards of this proxy also apply.
     *
     * <p>If a guard does not hold, writes, takes and operations on the lease of a guarded write have no effect and
     * throw {@link org.gridspace.failure.LeaseExpired}. Reads are not guarded. A transaction with guarded changes is
     * aborted if the lock is released or lost before the commit. Serialized copies of the proxy keep the guards.
     *
     * @param lock the name of the lock
     * @param token the fencing token with which the lock must be held
     * @throws IllegalArgumentException if the proxy would have more than 16 guards
     */
    public RemoteSpace guarded(String lock, long token) {
        return new RemoteSpace(address, control, Guards.and(guards, lock, token), identity);
    }

    /**
     * Lets the consumers that are started on this proxy follow a space that has moved or has been started afresh.
     *
     * @param search searches for the space briefly, and returns the client to try next
     */
    @Internal
    public void setFinder(Supplier<SpaceClient> search) {
        finder = search;
    }

    /** Returns the client to try after the given one has failed. May block. */
    SpaceClient findAgain(SpaceClient failed) {
        Supplier<SpaceClient> search = finder;
        return search == null ? failed : search.get();
    }

    /** Returns the guards of this proxy, or null if there are none. */
    @Nullable
    Guards guards() {
        return guards;
    }

    /** Makes the typed views of this proxy use a new space of the same name, which has taken the place of this one. */
    @Internal
    public void setSuccessor(RemoteSpace proxy) {
        proxy.throttles = throttles;
        successor = proxy;
    }

    DeclaredThrottles throttles() {
        return throttles;
    }

    /** Returns the proxy of the newest space that has taken the place of this one, or else this proxy. */
    RemoteSpace newest() {
        RemoteSpace next = successor;
        return next == null ? this : next.newest();
    }

    /** Returns the identity and network address of the space. */
    @Internal
    public SpaceAddress address() {
        return address;
    }

    /**
     * Returns this process's shared client for the space, connecting first if there is none.
     *
     * @throws java.rmi.ConnectException if the space is unreachable
     */
    @Internal
    public SpaceClient client() throws RemoteException {
        try {
            return BlockingCalls.shared(address, identity());
        } catch (PolicyDenied e) { // the default credentials are unusable
            throw new ConnectException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the identity with which this proxy connects. */
    @Internal
    public Identity identity() {
        return identity == null ? ProcessCredentials.identity() : identity;
    }

    /** Returns a view of this space that supports records, queries and futures. */
    public TypedSpace typed() {
        return TypedSpace.of(this);
    }

    @Override
    public Uuid getReferentUuid() {
        return UuidFactory.create(
                address.spaceId().getMostSignificantBits(), address.spaceId().getLeastSignificantBits());
    }

    /**
     * Returns a serializable {@code JavaSpaceAdmin}, which equals every other admin object of this space. Makes no
     * remote call.
     */
    @Override
    public Object getAdmin() {
        return new SpaceAdmin(this, control);
    }

    @Override
    public Lease write(Entry entry, @Nullable Transaction transaction, long lease)
            throws TransactionException, RemoteException {
        PackedEntry packed = packToWrite(BatchArguments.requireEntry(entry));
        JiniDurations.lease(lease);
        SpaceClient client = client();
        long number = TransactionEnlister.numberOf(transaction, client);
        MemoryOrder.release();
        return BlockingCalls.awaitUnderTransaction(client.write(packed, lease, number, true, guards));
    }

    @Override
    public @Nullable Entry read(@Nullable Entry template, @Nullable Transaction transaction, long timeout)
            throws UnusableEntryException, TransactionException, InterruptedException, RemoteException {
        return match(MatchKind.READ, template, transaction, timeout);
    }

    @Override
    public @Nullable Entry readIfExists(@Nullable Entry template, @Nullable Transaction transaction, long timeout)
            throws UnusableEntryException, TransactionException, InterruptedException, RemoteException {
        return match(MatchKind.READ_IF_EXISTS, template, transaction, timeout);
    }

    @Override
    public @Nullable Entry take(@Nullable Entry template, @Nullable Transaction transaction, long timeout)
            throws UnusableEntryException, TransactionException, InterruptedException, RemoteException {
        return match(MatchKind.TAKE, template, transaction, timeout);
    }

    @Override
    public @Nullable Entry takeIfExists(@Nullable Entry template, @Nullable Transaction transaction, long timeout)
            throws UnusableEntryException, TransactionException, InterruptedException, RemoteException {
        return match(MatchKind.TAKE_IF_EXISTS, template, transaction, timeout);
    }

    private @Nullable Entry match(
            MatchKind kind, @Nullable Entry template, @Nullable Transaction transaction, long timeout)
            throws UnusableEntryException, TransactionException, InterruptedException, RemoteException {
        JiniDurations.timeout(timeout);
        PackedEntry packed = pack(template);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        SpaceClient client = client();
        long number = TransactionEnlister.numberOf(transaction, client);
        PendingMatch<PackedEntry> match = client.matchCall(kind, new PackedTemplate(packed), timeout, number)
                .guardedBy(kind.takes() ? guards : null)
                .revocable(kind.takes())
                .awaited()
                .start();
        Optional<PackedEntry> found = BlockingCalls.awaitMatch(match);
        if (found.isEmpty()) {
            return null;
        }
        TakenEntries.await(match, number, List.of(found.get()), entry -> entry);
        return unpack(found.get(), template == null);
    }

    /**
     * Unpacks an entry that was found.
     *
     * @param ofAnyClass whether the template was null; if so, an entry that cannot be unpacked is returned in its
     *     stored form, for programs that clear a space or move its contents
     */
    private static Entry unpack(PackedEntry found, boolean ofAnyClass) throws UnreadEntry {
        try {
            return UnreadEntry.unpack(SpaceClients.codec(), found);
        } catch (UnreadEntry e) {
            if (ofAnyClass) {
                return e.entry();
            }
            throw e;
        }
    }

    /**
     * Returns a packed form of the entry that can be used in its place with this space, or null if the entry is null.
     * The snapshot can be serialized and used with the same space in another process.
     */
    @Override
    public @Nullable Entry snapshot(@Nullable Entry entry) throws MarshalException {
        if (entry == null) {
            return null;
        }
        try {
            return new SnapshotEntry(address.spaceId(), packToWrite(entry));
        } catch (MarshalException e) { // it may still serve as a template
            return new SnapshotEntry(address.spaceId(), pack(entry), BlockingCalls.text(e));
        }
    }

    private PackedEntry packToWrite(Entry entry) throws MarshalException {
        if (entry instanceof SnapshotEntry snapshot) {
            snapshot.requireWritable();
            return pack(snapshot);
        }
        try {
            return SpaceClients.codec().packEntryToWrite(entry);
        } catch (UnstorableValue e) {
            throw new MarshalException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Packs an entry, throwing {@code MarshalException} if it cannot be serialized, as {@code JavaSpace05} requires.
     */
    private PackedEntry pack(@Nullable Entry entry) throws MarshalException {
        try {
            return SpaceClient.pack(entry, address.spaceId(), SpaceClients.codec());
        } catch (UnstorableValue e) {
            throw new MarshalException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Wraps a packed entry as an {@link Entry} without unpacking it. */
    Entry snapshotOf(PackedEntry entry) {
        return new SnapshotEntry(address.spaceId(), entry);
    }

    /**
     * Registers a listener for matching entries that are written. The listener is called from this process and does not
     * have to be exported. If serialization replaces it with an object of another class, such as the stub of an
     * exported listener, that object is called instead.
     *
     * <p>The events of one registration are delivered one at a time, in order. A gap in their sequence numbers means
     * that too many were undelivered. If the listener throws {@code RemoteException}, delivery
     * is retried at increasing intervals until the lease ends. {@code UnknownEventException} and
     * {@code NoSuchObjectException} cancel the registration.
     *
     * <p>The registration ends when its lease ends, when this process exits, or when a space that is not durable stops.
     */
    @Override
    public EventRegistration notify(
            @Nullable Entry template,
            @Nullable Transaction transaction,
            RemoteEventListener listener,
            long lease,
            @Nullable MarshalledObject handback)
            throws TransactionException, RemoteException {
        Objects.requireNonNull(listener, "the listener is null");
        // Do this first: nothing else may be keeping the object behind a stub reachable.
        var receiver = new JiniListenerAdapter(this, listener, handback);
        JiniDurations.lease(lease);
        return register(EventKind.WRITTEN, List.of(template(template)), transaction, receiver, lease);
    }

    /**
     * Writes entries atomically. A batch that is too large for one frame is sent in several, under a temporary
     * transaction if none is given.
     *
     * @throws NullPointerException if a list or an element is null
     * @throws IllegalArgumentException if there are no entries, the lists differ in length, an element is not an
     *     {@code Entry} or a {@code Long} respectively, or a lease is negative and not {@code Lease.ANY}; nothing is
     *     written in that case
     */
    @Override
    public List write(List entries, @Nullable Transaction transaction, List leases)
            throws TransactionException, RemoteException {
        List<Long> durations = BatchArguments.leases(entries, leases);
        List<PackedEntry> packed = new ArrayList<>(durations.size());
        for (Entry entry : BatchArguments.entries(entries)) {
            packed.add(packToWrite(entry));
        }
        SpaceClient client = client();
        long number = TransactionEnlister.numberOf(transaction, client);
        MemoryOrder.release();
        return new ArrayList<>(
                BlockingCalls.awaitUnderTransaction(client.writeAll(packed, durations, number, true, guards)));
    }

    /**
     * Takes matching entries, waiting until there is at least one. The caller may modify the returned collection. An
     * interrupt ends the wait and causes a {@link RemoteException} if no entry was taken; the thread's interrupt status
     * stays set.
     */
    @Override
    public Collection take(Collection templates, @Nullable Transaction transaction, long timeout, long maxEntries)
            throws UnusableEntriesException, TransactionException, RemoteException {
        List<PackedTemplate> packed = templates(templates);
        JiniDurations.timeout(timeout);
        JiniDurations.limit(maxEntries);
        SpaceClient client = client();
        long number = TransactionEnlister.numberOf(transaction, client);
        PendingMatch<List<PackedEntry>> match = client.takeAllCall(packed, timeout, maxEntries, number)
                .guardedBy(guards)
                .revocable(true)
                .awaited()
                .start();
        List<PackedEntry> taken = BlockingCalls.awaitUnderTransaction(match)
                .map(found -> TakenEntries.await(match, number, found, entry -> entry))
                .orElse(List.of());
        boolean ofAnyClass = ((Collection<?>) templates).stream().anyMatch(Objects::isNull);
        var usable = new ArrayList<Entry>(taken.size());
        var unusable = new ArrayList<UnusableEntryException>();
        for (PackedEntry entry : taken) {
            try {
                usable.add(unpack(entry, ofAnyClass));
            } catch (UnusableEntryException e) {
                unusable.add(e);
            }
        }
        if (!unusable.isEmpty()) {
            throw new UnusableEntriesException(
                    "cannot unpack " + unusable.size() + " of the " + taken.size() + " entries that were taken",
                    usable,
                    unusable);
        }
        return usable;
    }

    /**
     * Returns the matching entries that are currently visible, oldest first. Without a transaction, they are prefetched
     * in pages.
     */
    @Override
    public MatchSet contents(Collection templates, @Nullable Transaction transaction, long lease, long maxEntries)
            throws TransactionException, RemoteException {
        List<PackedTemplate> packed = templates(templates);
        JiniDurations.positiveLease(lease);
        JiniDurations.limit(maxEntries);
        SpaceClient client = client();
        long number = TransactionEnlister.numberOf(transaction, client);
        MatchSetPager open =
                BlockingCalls.awaitUnderTransaction(client.contentsPacked(packed, lease, maxEntries, number));
        MemoryOrder.acquire();
        return new RemoteMatchSet(this, open);
    }

    /**
     * Registers a listener like {@link #notify}, but for entries that become available. The events are instances of
     * {@link net.jini.space.AvailabilityEvent}.
     */
    @Override
    public EventRegistration registerForAvailabilityEvent(
            Collection templates,
            @Nullable Transaction transaction,
            boolean visibilityOnly,
            RemoteEventListener listener,
            long lease,
            @Nullable MarshalledObject handback)
            throws TransactionException, RemoteException {
        Objects.requireNonNull(listener, "the listener is null");
        // Do this first: nothing else may be keeping the object behind a stub reachable.
        var receiver = new JiniListenerAdapter(this, listener, handback);
        List<PackedTemplate> packed = templates(templates);
        JiniDurations.positiveLease(lease);
        EventKind kind = visibilityOnly ? EventKind.VISIBLE : EventKind.AVAILABLE;
        return register(kind, packed, transaction, receiver, lease);
    }

    private EventRegistration register(
            EventKind kind,
            List<PackedTemplate> templates,
            @Nullable Transaction transaction,
            JiniListenerAdapter receiver,
            long lease)
            throws TransactionException, RemoteException {
        SpaceClient client = client();
        long number = TransactionEnlister.numberOf(transaction, client);
        AcceptedEventRegistration registration =
                BlockingCalls.awaitUnderTransaction(client.registerPacked(kind, templates, lease, receiver, number));
        if (receiver.isStub() && number == 0) {
            offerStub(client, registration.id(), receiver);
        }
        return new EventRegistration(registration.id(), this, registration.lease(), registration.sequenceNumber());
    }

    /**
     * Sends the listener's stub to the space. A space that is configured to call listeners directly uses it after this
     * process has exited; other spaces ignore it.
     */
    private static void offerStub(SpaceClient client, long registration, JiniListenerAdapter receiver) {
        try {
            byte[] listener = receiver.listenerBytes();
            byte[] handback = receiver.handbackBytes();
            if (listener.length <= WireLimits.LISTENER_BYTES && handback.length <= WireLimits.LISTENER_BYTES) {
                client.deliverDirectly(registration, listener, handback);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot send an event listener to the space; only this process can call it: {0}",
                    e.toString());
        }
    }

    private PackedTemplate template(@Nullable Entry template) throws MarshalException {
        return template == null ? PackedTemplate.ANY : new PackedTemplate(pack(template));
    }

    private List<PackedTemplate> templates(Collection templates) throws MarshalException {
        var packed = new ArrayList<PackedTemplate>();
        for (Entry template : BatchArguments.templates(templates)) {
            packed.add(template(template));
        }
        return PackedTemplate.checked(packed);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return ReferentUuids.compare(this, other);
    }

    @Override
    public int hashCode() {
        return getReferentUuid().hashCode();
    }

    @Override
    public String toString() {
        return "space " + address;
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        throttles = new DeclaredThrottles();
        if (address == null) {
            throw new InvalidObjectException("the serialized RemoteSpace has no address");
        }
    }
}
