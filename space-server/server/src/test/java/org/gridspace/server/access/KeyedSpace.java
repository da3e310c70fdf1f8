package org.gridspace.server.access;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;

/** A secured space named {@code render}, with clients that act as different members within one process. */
final class KeyedSpace {
    private final UUID id = UUID.randomUUID();
    private final List<AutoCloseable> open = new ArrayList<>();
    private final KeyedGrid grid;
    private final SpaceServer server;
    private final SpaceClient admin;

    KeyedSpace(Path folder, String host) throws IOException {
        grid = new KeyedGrid(folder);
        server = SpaceServer.start(
                new SpaceServerConfig("render", host, 0, id, ConnectionLimits.standard()), grid.admin());
        admin = connect(grid.admin());
    }

    KeyedGrid grid() {
        return grid;
    }

    SpaceAddress address() {
        return server.address();
    }

    SpaceServer server() {
        return server;
    }

    SpaceClient admin() {
        return admin;
    }

    /** Returns a proxy that acts as the given member. */
    RemoteSpace proxy(MemberCredentials member) {
        return new RemoteSpace(server.address(), null, Identity.of(member));
    }

    SpaceClient connect(MemberCredentials member) throws IOException {
        return closing(SpaceClient.connect(server.address(), Identity.of(member)));
    }

    <T extends AutoCloseable> T closing(T thing) {
        open.add(thing);
        return thing;
    }

    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        server.close();
    }
}
