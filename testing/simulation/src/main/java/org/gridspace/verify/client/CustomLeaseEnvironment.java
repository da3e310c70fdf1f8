package org.gridspace.verify.client;

import org.gridspace.client.session.ClientConfig;
import org.gridspace.client.session.ClientEnvironment;

/**
 * The client library's normal environment, with custom values for the session lease, the heartbeat interval and the
 * acknowledgement interval.
 */
public final class CustomLeaseEnvironment extends ClientEnvironment {
    private static final int HEARTBEATS_PER_LEASE = 3;
    private static final long NEVER_MILLIS = 3_600_000;

    private final ClientConfig times;

    /** Creates an environment for clients with the given session lease. */
    public CustomLeaseEnvironment(long leaseMillis) {
        this(leaseMillis, leaseMillis / HEARTBEATS_PER_LEASE, ClientConfig.STANDARD.acknowledgeMillis());
    }

    private CustomLeaseEnvironment(long leaseMillis, long heartbeatMillis, long acknowledgeMillis) {
        this.times = new ClientConfig(
                leaseMillis, heartbeatMillis, ClientConfig.STANDARD.connectMillis(), acknowledgeMillis);
    }

    /**
     * Returns an environment for clients that send neither acknowledgements nor heartbeats, so the entries that they
     * take return when the lease expires.
     */
    static CustomLeaseEnvironment silent(long leaseMillis) {
        return new CustomLeaseEnvironment(leaseMillis, NEVER_MILLIS, NEVER_MILLIS);
    }

    @Override
    public ClientConfig config() {
        return times;
    }
}
