package org.gridspace.client;

import java.io.IOException;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.keys.Identity;

/** Provides locks in a dedicated session, separate from the session that the whole process shares. */
public final class LockSessions implements AutoCloseable {
    private static final ClientConfig SHORT = new ClientConfig(1_000, 300, 1_000, 5);

    private final SpaceClient client;
    private final SpaceLocks locks;

    private LockSessions(SpaceClient client) {
        this.client = client;
        this.locks = new SpaceLocks(() -> client);
    }

    /** Opens a session with the default lease. */
    public static LockSessions standard(SpaceAddress address) throws IOException {
        return new LockSessions(SpaceClient.connect(address));
    }

    /** Opens a session with a lease of one second. */
    public static LockSessions brief(SpaceAddress address) throws IOException {
        return new LockSessions(SpaceClient.connect(address, SHORT, Identity.ANONYMOUS));
    }

    /** Opens a session with a lease of two seconds that sends nothing by itself, like a frozen process. */
    public static LockSessions mute(SpaceAddress address) throws IOException {
        var config = new ClientConfig(2_000, 600_000, 5_000, 600_000);
        return new LockSessions(SpaceClient.connect(address, config, Identity.ANONYMOUS));
    }

    /** Returns the lease of a {@link #brief} session in milliseconds. */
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
