package org.gridspace.client;

import java.io.IOException;
import org.gridspace.client.session.ClientConfig;

/** Locks held by a session of their own, beside the one that the process shares. */
public final class LockSessions implements AutoCloseable {
    private static final ClientConfig SHORT = new ClientConfig(1_000, 300, 1_000, 5);

    private final SpaceClient client;
    private final SpaceLocks locks;

    private LockSessions(SpaceClient client) {
        this.client = client;
        this.locks = new SpaceLocks(() -> client);
    }

    /** A session with the standard lease. */
    public static LockSessions standard(SpaceAddress address) throws IOException {
        return new LockSessions(SpaceClient.connect(address));
    }

    /** A session whose lease is a second. */
    public static LockSessions brief(SpaceAddress address) throws IOException {
        return new LockSessions(SpaceClient.connect(address, SHORT));
    }

    /** The lease of a brief session in milliseconds. */
    public static long briefMillis() {
        return SHORT.leaseMillis();
    }

    public SpaceLocks locks() {
        return locks;
    }

    public SpaceClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
    }
}
