package org.gridspace.client;

import java.util.concurrent.CompletableFuture;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.session.Session;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Sends the requests that renew and cancel leases, and tells the session about those of its event registrations. */
final class LeaseCalls {
    private LeaseCalls() {}

    /** Renews a lease from now and returns its new expiration time in wall-clock milliseconds. */
    static CompletableFuture<Long> renew(
            SpaceClient client, LeaseKind kind, long id, long leaseMillis, @Nullable Guards guards) {
        long lease = JiniDurations.lease(leaseMillis);
        Session target = client.session();
        CompletableFuture<Long> renewal = new SimpleCall<>(
                        Reply.Granted.class,
                        (Reply.Granted granted, long sent) -> JiniDurations.expiration(sent, granted.leaseMillis()))
                .send(target, 0, sequence -> Guards.over(guards, new Request.RenewLease(sequence, kind, id, lease)));
        if (kind == LeaseKind.REGISTRATION) {
            renewal.whenComplete((end, problem) -> target.events().renewed(id, end, problem));
        }
        return renewal;
    }

    /** Cancels a lease. */
    static CompletableFuture<Boolean> cancel(SpaceClient client, LeaseKind kind, long id, @Nullable Guards guards) {
        Session target = client.session();
        if (kind == LeaseKind.REGISTRATION) {
            target.events().cancelled(id);
        }
        return new SimpleCall<>(Reply.Done.class, (Reply.Done done, long sent) -> true)
                .send(target, 0, sequence -> Guards.over(guards, new Request.CancelLease(sequence, kind, id)));
    }
}
