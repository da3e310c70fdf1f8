package org.gridspace.client;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.rmi.RemoteException;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.lease.LeaseMap;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.wire.LeaseKind;
import org.jspecify.annotations.Nullable;

/**
 * A lease that a space has granted on an entry, a transaction, an event registration or a match set. The expiration
 * time uses this machine's wall clock and is counted from when the request was sent, so the space never expires the
 * lease earlier.
 *
 * <p>Two leases are equal if they cover the same resource in the same space. All leases that one member holds in one
 * space can be renewed or cancelled together. A lease can be serialized in both of Jini's formats, and a copy can be
 * renewed from another process. Thread-safe.
 */
@PublicApi
public final class SpaceLease implements Lease, Serializable {
    private static final long serialVersionUID = 1L;

    private final SpaceAddress space;
    private final LeaseKind kind;
    private final long id;
    private final @Nullable Guards guards;

    /** Null stands for the default of the process, as in a deserialized copy. */
    private final transient @Nullable Identity identity;

    private volatile int serialFormat = DURATION;
    private transient volatile long expiration;
    private transient volatile boolean cancelled;
    private transient volatile @Nullable SpaceClient client;

    SpaceLease(SpaceClient client, LeaseKind kind, long id, long expiration) {
        this(client, kind, id, expiration, null);
    }

    SpaceLease(SpaceClient client, LeaseKind kind, long id, long expiration, @Nullable Guards guards) {
        this.guards = guards;
        this.client = client;
        this.space = client.address();
        this.identity = client.identity();
        this.kind = kind;
        this.id = id;
        this.expiration = expiration;
    }

    @Override
    public long getExpiration() {
        return expiration;
    }

    @Override
    public void cancel() throws UnknownLeaseException, RemoteException {
        BlockingCalls.awaitLease(LeaseCalls.cancel(client(), kind, id, guards));
        cancelled();
    }

    /**
     * Renews the lease for the given number of milliseconds from now. A duration of 0 cancels the lease.
     *
     * @throws IllegalArgumentException if the duration is negative and not {@link #ANY}
     */
    @Override
    public void renew(long duration) throws LeaseDeniedException, UnknownLeaseException, RemoteException {
        JiniDurations.lease(duration);
        if (duration == 0) {
            cancel();
        } else {
            expiration = BlockingCalls.awaitLease(LeaseCalls.renew(client(), kind, id, duration, guards));
        }
    }

    /**
     * Renews the lease asynchronously. The future fails with {@link UnknownLeaseException} if the lease has already
     * ended; other failures are as described in {@link SpaceClient}.
     *
     * @throws IllegalArgumentException if the duration is negative and not {@link #ANY}
     */
    public CompletableFuture<Void> renewAsync(long durationMillis) {
        JiniDurations.lease(durationMillis);
        if (durationMillis == 0) {
            return cancelAsync();
        }
        return mapped(client -> LeaseCalls.renew(client, kind, id, durationMillis, guards), this::renewedUntil);
    }

    /** Cancels the lease asynchronously. The future fails for the same reasons as that of {@link #renewAsync}. */
    public CompletableFuture<Void> cancelAsync() {
        return mapped(client -> LeaseCalls.cancel(client, kind, id, guards), done -> cancelled());
    }

    private <T> CompletableFuture<Void> mapped(Function<SpaceClient, CompletableFuture<T>> call, Consumer<T> then) {
        var result = new CompletableFuture<Void>();
        SpaceClient open;
        try {
            open = client();
        } catch (RemoteException e) {
            result.completeExceptionally(e);
            return result;
        }
        call.apply(open).whenComplete((value, problem) -> {
            if (problem == null) {
                then.accept(value);
                complete(result);
            } else {
                result.completeExceptionally(problem);
            }
        });
        return result;
    }

    @SuppressWarnings("NullAway") // null is the only value of Void
    private static void complete(CompletableFuture<Void> future) {
        future.complete(null);
    }

    /** Returns the kind of resource that is leased. */
    LeaseKind kind() {
        return kind;
    }

    /** Returns the id of the leased resource in its space. */
    long id() {
        return id;
    }

    /** Returns the guards that apply to renewal and cancellation, or null if there are none. */
    @Nullable
    Guards guards() {
        return guards;
    }

    /** Returns whether the lease was cancelled through this instance. */
    boolean isCancelled() {
        return cancelled;
    }

    /** Records that the holder has cancelled the lease. */
    void cancelled() {
        cancelled = true;
        expiration = Math.min(expiration, System.currentTimeMillis());
    }

    private Identity identity() {
        return identity == null ? ProcessCredentials.identity() : identity;
    }

    SpaceAddress space() {
        return space;
    }

    void renewedUntil(long newExpiration) {
        expiration = newExpiration;
    }

    @Override
    public void setSerialFormat(int format) {
        if (format != DURATION && format != ABSOLUTE) {
            throw new IllegalArgumentException(
                    "the serial format of a lease must be Lease.DURATION or Lease.ABSOLUTE, not " + format);
        }
        serialFormat = format;
    }

    @Override
    public int getSerialFormat() {
        return serialFormat;
    }

    @Override
    public LeaseMap createLeaseMap(long duration) {
        return new SpaceLeaseMap(this, duration);
    }

    @Override
    public boolean canBatch(@Nullable Lease lease) {
        return lease instanceof SpaceLease other
                && space.spaceId().equals(other.space.spaceId())
                && identity().equals(other.identity());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SpaceLease that
                && kind == that.kind
                && id == that.id
                && space.spaceId().equals(that.space.spaceId());
    }

    @Override
    public int hashCode() {
        return 31 * (31 * space.spaceId().hashCode() + kind.ordinal()) + Long.hashCode(id);
    }

    @Override
    public String toString() {
        return "lease of " + kind.name().toLowerCase(Locale.ROOT) + " " + id + " in " + space;
    }

    /** Returns the client that obtained the lease if it is still open, and otherwise its identity's shared client. */
    SpaceClient client() throws RemoteException {
        SpaceClient present = client;
        if (present == null || present.isClosed()) {
            present = BlockingCalls.shared(space, identity());
            client = present;
        }
        return present;
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
        int format = serialFormat;
        out.defaultWriteObject();
        long end = expiration;
        out.writeInt(format);
        out.writeLong(format == ABSOLUTE || end == FOREVER ? end : Math.max(0, end - System.currentTimeMillis()));
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        int format = in.readInt();
        long time = in.readLong();
        if (space == null || kind == null || time < 0 || format != DURATION && format != ABSOLUTE) {
            throw new InvalidObjectException("the serialized SpaceLease is invalid");
        }
        serialFormat = format;
        expiration = format == ABSOLUTE ? time : JiniDurations.expiration(System.currentTimeMillis(), time);
    }
}
