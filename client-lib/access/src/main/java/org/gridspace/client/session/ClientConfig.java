package org.gridspace.client.session;

import org.gridspace.vocabulary.Timeout;

/**
 * A client's times, in milliseconds.
 *
 * @param leaseMillis the session's lease
 * @param heartbeatMillis how long a connection may be idle before the client shows that it lives; well below the lease
 * @param connectMillis how long one attempt to connect may take
 * @param acknowledgeMillis how long finished requests may wait for an acknowledgement
 */
public record ClientConfig(long leaseMillis, long heartbeatMillis, long connectMillis, long acknowledgeMillis) {
    /** What is usual. */
    public static final ClientConfig STANDARD = new ClientConfig(30_000, 10_000, 5_000, 5);

    /** Returns the standard times, with the session lease that {@link Timeout#SESSION_LEASE} sets. */
    public static ClientConfig ofProcess() {
        long lease = Timeout.SESSION_LEASE.millis();
        return new ClientConfig(
                lease,
                Math.min(STANDARD.heartbeatMillis, lease / 3),
                STANDARD.connectMillis,
                STANDARD.acknowledgeMillis);
    }
}
