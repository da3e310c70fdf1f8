package org.gridspace.grid.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.rmi.RemoteException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the space of a grid across restarts and changes of address. A space that keeps its ID also keeps its client,
 * which only learns the new address. A space that was restarted without storage has a new ID, and gets a new client.
 * One search serves all jobs of the grid, and runs only while it is requested. Thread-safe.
 */
public final class CurrentSpace implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CurrentSpace.class.getName());

    /** The time for which one request keeps the search running. */
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_MILLIS = 500;

    private final @Nullable SpaceFinder finder;

    /** The IDs of the spaces to which the program has had direct access. */
    private final Set<UUID> exposed = ConcurrentHashMap.newKeySet();

    private volatile Place place;

    @GuardedBy("this")
    private long wantedUntilNanos;

    @GuardedBy("this")
    private boolean isSearching;

    @GuardedBy("this")
    private boolean isClosed;

    private record Place(RemoteSpace proxy, SpaceClient client) {}

    /** @param finder null if the space belongs to this program, and therefore neither moves nor restarts */
    public CurrentSpace(RemoteSpace proxy, SpaceClient client, @Nullable SpaceFinder finder) {
        this.place = new Place(proxy, client);
        this.finder = finder;
        if (finder != null) {
            proxy.setFinder(this::findAgain);
        }
    }

    public SpaceClient client() {
        return place.client();
    }

    /** Returns whether another process hosts the space, so that it may move or restart while this program runs. */
    public boolean isIndependent() {
        return finder != null;
    }

    /** Returns the proxy of the space after a {@link #refresh}. */
    public RemoteSpace proxy() {
        refresh();
        return place.proxy();
    }

    /** Like {@link #proxy}, for a program that may write entries through the proxy. */
    public RemoteSpace expose() {
        RemoteSpace proxy = proxy();
        exposed.add(proxy.address().spaceId());
        return proxy;
    }

    /** Returns whether the program may have written entries to the space of the given client. */
    public boolean wasExposed(SpaceClient client) {
        return exposed.contains(client.address().spaceId());
    }

    /** Searches for up to three seconds if the connection is known to be broken. */
    public void refresh() {
        if (finder == null || client().isClosed() || client().isConnected() || !search()) {
            return;
        }
        long startNanos = System.nanoTime();
        do {
            LockSupport.parkNanos(this, POLL_NANOS);
        } while (!client().isConnected()
                && System.nanoTime() - startNanos < REQUEST_NANOS
                && !Thread.currentThread().isInterrupted());
    }

    /** Makes sure that a search runs in the background for the next seconds. Returns false if none is possible. */
    public synchronized boolean search() {
        SpaceFinder with = finder;
        if (with == null || isClosed) {
            return false;
        }
        wantedUntilNanos = System.nanoTime() + REQUEST_NANOS;
        if (!isSearching) {
            DaemonThreads.start("gridspace-space-search", () -> run(with));
            isSearching = true;
        }
        return true;
    }

    private synchronized boolean isWanted() {
        return !isClosed && wantedUntilNanos - System.nanoTime() > 0;
    }

    private synchronized boolean continueSearch() {
        isSearching = isWanted();
        return isSearching;
    }

    private void run(SpaceFinder with) {
        while (continueSearch()) {
            try {
                with.search(() -> client().address().spaceId(), this::onFound, this::isWanted);
            } catch (InterruptedException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot search for the space; trying again", e);
                LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    private SpaceClient findAgain() {
        refresh();
        return client();
    }

    private void onFound(SpaceAddress address) {
        SpaceClient known = client();
        if (address.spaceId().equals(known.address().spaceId())) {
            known.redirect(address);
            return;
        }
        var proxy = new RemoteSpace(address, null, known.identity());
        proxy.setFinder(this::findAgain);
        try {
            var next = new Place(proxy, proxy.client());
            place.proxy().setSuccessor(proxy); // or the calls of a consumer's handler would fail every entry
            place = next;
        } catch (RemoteException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot connect to the restarted space; trying again", e);
        }
    }

    /** Ends the search. The client stays open, because all proxies of the process share it. */
    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
