package org.gridspace.client;

import com.sun.jini.outrigger.AdminIterator;
import java.rmi.RemoteException;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionException;
import org.gridspace.wire.LeaseKind;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the entries of a space that match a template (a match set), for an administrator. The match set has a
 * one-hour lease that is renewed as it is used, so an iterator that is never closed eventually expires. Thread-safe.
 */
final class AdminContentsIterator implements AdminIterator {
    private static final long LEASE_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final SpaceClient client;
    private final RemoteMatchSet entries;
    private boolean deletable;
    private boolean closed;

    private AdminContentsIterator(SpaceClient client, RemoteMatchSet entries) {
        this.client = client;
        this.entries = entries;
    }

    /** Opens an iterator over the matching entries that are currently visible. */
    static AdminContentsIterator open(RemoteSpace space, @Nullable Entry template, @Nullable Transaction transaction)
            throws TransactionException, RemoteException {
        RemoteMatchSet entries = (RemoteMatchSet)
                space.contents(Collections.singleton(template), transaction, LEASE_MILLIS, Long.MAX_VALUE);
        return new AdminContentsIterator(space.client(), entries);
    }

    /**
     * Returns the next entry, or null if there are no more.
     *
     * @throws IllegalStateException if the iterator is closed
     */
    @Override
    public synchronized @Nullable Entry next() throws UnusableEntryException, RemoteException {
        if (closed) {
            throw new IllegalStateException("the iterator is closed; request a new one");
        }
        deletable = false;
        renew();
        try {
            Entry entry = entries.next();
            deletable = entry != null;
            return entry;
        } catch (UnusableEntryException e) {
            deletable = true;
            throw e;
        }
    }

    private void renew() throws RemoteException {
        Lease lease = entries.getLease();
        if (lease == null || lease.getExpiration() - System.currentTimeMillis() > LEASE_MILLIS / 2) {
            return;
        }
        try {
            lease.renew(LEASE_MILLIS);
        } catch (UnknownLeaseException | LeaseDeniedException e) {
            throw new RemoteException(
                    "cannot read more entries because the lease of the match set could not be renewed; request a new iterator",
                    e);
        }
    }

    /**
     * Removes from the space the entry that {@link #next} last returned or failed to unpack. The removal takes effect
     * immediately, even if the contents are read under a transaction or the entry is locked. Does nothing if the entry
     * is already gone.
     *
     * @throws IllegalStateException if there is no such entry, or it has already been deleted
     */
    @Override
    public synchronized void delete() throws RemoteException {
        if (!deletable) {
            throw new IllegalStateException("there is no entry to delete; call next() first");
        }
        deletable = false;
        try {
            BlockingCalls.awaitLease(LeaseCalls.cancel(client, LeaseKind.ENTRY, entries.lastEntryId(), null));
        } catch (UnknownLeaseException e) {
            return; // the entry has already been taken or has expired
        }
    }

    /** Closes the iterator and cancels the lease of its match set. */
    @Override
    public synchronized void close() throws RemoteException {
        deletable = false;
        closed = true;
        Lease lease = entries.getLease();
        if (lease == null) {
            return;
        }
        try {
            lease.cancel();
        } catch (UnknownLeaseException e) {
            return; // the lease has already ended
        }
    }
}
