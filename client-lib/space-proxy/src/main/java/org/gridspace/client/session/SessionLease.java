package org.gridspace.client.session;

import java.util.concurrent.TimeUnit;
import org.gridspace.vocabulary.DualClockTime;

/** Tracks how long the space keeps a session, from the renewals that the client knows of. Thread-safe. */
final class SessionLease {
    private final ClientEnvironment environment;
    private volatile long leaseNanos;
    private volatile DualClockTime renewed;

    SessionLease(ClientEnvironment environment) {
        this.environment = environment;
        this.renewed = environment.now();
    }

    /** Records the lease that the space has granted for a request sent at the given time. */
    void granted(DualClockTime sent, long leaseMillis) {
        renewedAt(sent);
        leaseNanos = TimeUnit.MILLISECONDS.toNanos(leaseMillis);
    }

    /** Records the renewal that the reply to the given request implies. */
    void renewedBy(PendingRequest request) {
        renewedAt(request.renewed(leaseNanos));
    }

    private void renewedAt(DualClockTime sent) {
        if (leaseNanos == 0 || sent.nanos() - renewed.nanos() > 0) {
            renewed = sent;
        }
    }

    /** Returns the time since the last known renewal, in nanoseconds. */
    long unrenewedNanos() {
        return environment.now().nanosSince(renewed);
    }

    boolean isValid() {
        return unrenewedNanos() < leaseNanos;
    }
}
