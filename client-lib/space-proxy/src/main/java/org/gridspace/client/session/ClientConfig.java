package org.gridspace.client.session;

import org.gridspace.vocabulary.Timeout;

/**
 * Holds the timeouts and intervals of a client, in milliseconds.
 *
 * @param leaseMillis the duration of the session lease
 * @param heartbeatMillis how long a connection may be idle before the client sends a heartbeat; well below the lease
 * @param connectMillis the timeout for one connection attempt
 * @param acknowledgeMillis how long the acknowledgement of finished requests may be delayed
 */
public record ClientConfig(long leaseMillis, long heartbeatMillis, long connectMillis, long acknowledgeMillis) {
    /** The default configuration. */
    public static final ClientConfig STANDARD = new ClientConfig(30_000, 10_000, 5_000, 5);

    /** Returns the default configuration, with the session lease that {@link Timeout#SESSION_LEASE} sets. */
    public static ClientConfig ofProcess() {
        long lease = Timeout.SESSION_LEASE.millis();
        return new ClientConfig(
                lease,
                Math.min(STANDARD.heartbeatMillis, lease / 3),
                STANDARD.connectMillis,
                STANDARD.acknowledgeMillis);
    }
}
