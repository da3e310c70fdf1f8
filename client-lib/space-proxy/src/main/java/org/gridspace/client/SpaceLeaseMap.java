package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseMap;
import net.jini.core.lease.LeaseMapException;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.argument.JiniDurations;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LeaseMap} that renews or cancels any leases of one space together by pipelining the requests. Leases that
 * fail are removed from the map, as the interface requires, but none are removed if the space is unreachable. Not
 * thread-safe.
 */
@SuppressWarnings({"rawtypes", "unchecked"})
final class SpaceLeaseMap extends AbstractMap implements LeaseMap {
    private final SpaceLease first;
    private final Map<Object, Object> durations = new HashMap<>();

    SpaceLeaseMap(SpaceLease first, long duration) {
        this.first = first;
        put(first, duration);
    }

    @Override
    public boolean canContainKey(@Nullable Object key) {
        return key instanceof Lease lease && first.canBatch(lease);
    }

    /**
     * Adds a lease with its renewal duration in milliseconds.
     *
     * @throws IllegalArgumentException if the key is not a lease of this space, or the duration is not a {@code Long}
     */
    @Override
    public @Nullable Object put(Object key, Object duration) {
        if (!canContainKey(key)) {
            throw new IllegalArgumentException("this lease map accepts only leases of " + first.space());
        }
        if (!(duration instanceof Long)) {
            throw new IllegalArgumentException(
                    "the values of a lease map are durations in milliseconds and must be of type Long");
        }
        return durations.put(key, duration);
    }

    @Override
    public Set entrySet() {
        return durations.entrySet();
    }

    /**
     * Renews all leases in the map.
     *
     * @throws IllegalArgumentException if a duration is negative and not {@link Lease#ANY}; no lease is renewed in that
     *     case
     */
    @Override
    public void renewAll() throws LeaseMapException, RemoteException {
        durations.values().forEach(duration -> JiniDurations.lease((Long) duration));
        SpaceClient client = first.client();
        var underway = new LinkedHashMap<SpaceLease, CompletableFuture<Long>>();
        durations.forEach((key, duration) -> {
            var lease = (SpaceLease) key;
            underway.put(lease, renewal(client, lease, (Long) duration));
        });
        var problems = new HashMap<Object, Object>();
        underway.forEach((lease, renewal) -> {
            try {
                lease.renewedUntil(BlockingCalls.awaitLease(renewal));
            } catch (UnknownLeaseException | RemoteException e) {
                problems.put(lease, e);
            }
        });
        reportFailures(problems, "not all leases could be renewed");
    }

    @Override
    public void cancelAll() throws LeaseMapException, RemoteException {
        SpaceClient client = first.client();
        var underway = new LinkedHashMap<SpaceLease, CompletableFuture<Boolean>>();
        for (Object key : durations.keySet()) {
            var lease = (SpaceLease) key;
            underway.put(lease, LeaseCalls.cancel(client, lease.kind(), lease.id(), lease.guards()));
        }
        var problems = new HashMap<Object, Object>();
        underway.forEach((lease, cancellation) -> {
            try {
                BlockingCalls.awaitLease(cancellation);
                lease.cancelled();
            } catch (UnknownLeaseException | RemoteException e) {
                problems.put(lease, e);
            }
        });
        reportFailures(problems, "not all leases could be cancelled");
    }

    private static CompletableFuture<Long> renewal(SpaceClient client, SpaceLease lease, long duration) {
        if (duration == 0) {
            return LeaseCalls.cancel(client, lease.kind(), lease.id(), lease.guards())
                    .thenApply(done -> System.currentTimeMillis());
        }
        return LeaseCalls.renew(client, lease.kind(), lease.id(), duration, lease.guards());
    }

    /**
     * Removes the failed leases and throws. If every request failed with a {@code RemoteException}, all leases stay.
     */
    private void reportFailures(Map<Object, Object> problems, String message)
            throws LeaseMapException, RemoteException {
        boolean all = problems.size() == durations.size();
        if (all && !problems.isEmpty() && problems.values().stream().allMatch(RemoteException.class::isInstance)) {
            throw (RemoteException) problems.values().iterator().next();
        }
        if (!problems.isEmpty()) {
            durations.keySet().removeAll(problems.keySet());
            throw new LeaseMapException(message, problems);
        }
    }
}
