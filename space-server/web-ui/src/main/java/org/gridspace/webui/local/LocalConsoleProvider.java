package org.gridspace.webui.local;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.space.MemberDirectory;
import org.gridspace.admin.space.SingleSpaceDirectory;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.keys.Identity;
import org.gridspace.webui.http.ConsoleServer;

/** Serves the console of {@code Grid.local} and {@code Grid.inProcess}, which find this class as a service provider. */
public final class LocalConsoleProvider implements ConsoleProvider {
    @Override
    public Started start(int port, SpaceAddress space, Identity identity, Supplier<List<MemberInfo>> workers)
            throws IOException {

        MemberDirectory members =
                () -> workers.get().stream().map(GridWorker::of).toList();
        ConsoleServer server = ConsoleServer.startPrivate(port, new SingleSpaceDirectory(space, identity, members));
        return new Started(server.unlockedUri(), server::close);
    }
}
