package org.gridspace.server.service;

import java.util.List;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;

/**
 * Fills in the request values that the space chooses for the client: lease durations and the client's network address.
 * This happens before the request is appended to the log, so that a replica running another release cannot choose
 * different values.
 */
final class RequestDefaults {
    private static final long MAX_SESSION_LEASE_MILLIS = 10 * 60 * 1000L;
    private static final long LEASE = SpaceService.DEFAULT_LEASE_MILLIS;

    private RequestDefaults() {}

    /** Returns the request with defaults filled in, or the same instance if it needs none. */
    static Operation withDefaults(Operation request, String peer) {
        if (request instanceof Request.Write write && usesDefaultLease(write.entry())) {
            return new Request.Write(write.sequence(), write.transaction(), withDefaults(write.entry()));
        } else if (request instanceof Request.WriteBatch write && anyUsesDefaultLease(write.entries())) {
            return new Request.WriteBatch(write.sequence(), write.transaction(), withDefaults(write.entries()));
        } else if (request instanceof Request.Commit commit && anyUsesDefaultLease(commit.lastWrites())) {
            return new Request.Commit(commit.sequence(), commit.transaction(), withDefaults(commit.lastWrites()));
        } else if (request instanceof ClaimRequest.WriteAfter write) {
            return new ClaimRequest.WriteAfter(write.sequence(), withDefaults(write.entry()), write.delayMillis());
        } else if (request instanceof Request.RenewLease renew && renew.leaseMillis() == 0) {
            return new Request.RenewLease(renew.sequence(), renew.kind(), renew.id(), LEASE);
        } else if (request instanceof Request.Begin begin && begin.leaseMillis() == 0) {
            return new Request.Begin(begin.sequence(), begin.transaction(), LEASE);
        } else if (request instanceof Request.OpenContents open && open.leaseMillis() == 0) {
            return new Request.OpenContents(
                    open.sequence(), open.transaction(), open.templates(), LEASE, open.maxEntries(), open.count());
        } else if (request instanceof Request.Register register && register.leaseMillis() == 0) {
            return new Request.Register(
                    register.sequence(), register.transaction(), register.kind(), register.templates(), LEASE);
        } else if (request instanceof Request.OpenScope open) {
            return new Request.OpenScope(
                    open.sequence(),
                    open.idHigh(),
                    open.idLow(),
                    sessionLease(open.leaseMillis()),
                    open.transaction(),
                    open.field(),
                    open.longestLeaseMillis());
        } else if (request instanceof Request.DeliverDirectly deliver) {
            return new Request.DeliverDirectly(
                    deliver.sequence(), deliver.registration(), peer, deliver.listener(), deliver.handback());
        } else if (request instanceof Request.Guarded guarded && guarded.request() instanceof Operation within) {
            return new Request.Guarded(guarded.guards(), withDefaults(within, peer));
        }
        return request;
    }

    /** Returns the session lease that is granted for the requested duration, in milliseconds. */
    static long sessionLease(long leaseMillis) {
        return Math.max(1, Math.min(MAX_SESSION_LEASE_MILLIS, leaseMillis));
    }

    private static boolean usesDefaultLease(NewEntry entry) {
        return entry.leaseMillis() == 0;
    }

    private static boolean anyUsesDefaultLease(List<NewEntry> entries) {
        for (NewEntry entry : entries) {
            if (usesDefaultLease(entry)) {
                return true;
            }
        }
        return false;
    }

    private static NewEntry withDefaults(NewEntry entry) {
        return usesDefaultLease(entry) ? new NewEntry(entry.typeId(), entry.fields(), LEASE) : entry;
    }

    private static List<NewEntry> withDefaults(List<NewEntry> entries) {
        return entries.stream().map(RequestDefaults::withDefaults).toList();
    }
}
