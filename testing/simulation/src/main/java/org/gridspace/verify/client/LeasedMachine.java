package org.gridspace.verify.client;

import org.gridspace.client.session.ClientConfig;
import org.gridspace.client.session.Machine;

/** This machine as it is, but for the times that clients keep to. */
public final class LeasedMachine extends Machine {
    private static final int HEARTBEATS_A_LEASE = 3;
    private static final long NEVER_MILLIS = 3_600_000;

    private final ClientConfig times;

    /** For clients whose sessions have another lease than usual. */
    public LeasedMachine(long leaseMillis) {
        this(leaseMillis, leaseMillis / HEARTBEATS_A_LEASE, ClientConfig.STANDARD.acknowledgeMillis());
    }

    private LeasedMachine(long leaseMillis, long heartbeatMillis, long acknowledgeMillis) {
        this.times = new ClientConfig(
                leaseMillis, heartbeatMillis, ClientConfig.STANDARD.connectMillis(), acknowledgeMillis);
    }

    /** For clients that confirm nothing, by heartbeats neither: what they take is back when the lease has passed. */
    static LeasedMachine silent(long leaseMillis) {
        return new LeasedMachine(leaseMillis, NEVER_MILLIS, NEVER_MILLIS);
    }

    @Override
    public ClientConfig config() {
        return times;
    }
}
