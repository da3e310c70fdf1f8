package org.gridspace.viewer.local;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.ConsoleProvider;
import org.gridspace.keys.Identity;
import org.gridspace.viewer.http.ConsoleServer;

/** Serves the console of {@code Grid.local} and {@code Grid.inProcess}, which find this class as a service provider. */
public final class LocalConsoleProvider implements ConsoleProvider {
    @Override
    public Started start(int port, SpaceAddress space, Identity identity, Supplier<List<MemberInfo>> workers)
            throws IOException {
        ConsoleServer server = ConsoleServer.startPrivate(port, new LocalSpaceDirectory(space, identity, workers));
        return new Started(server.unlockedUri(), server::close);
    }
}
