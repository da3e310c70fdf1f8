package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleServer;

/** A tracker of a secured grid in this process, which closes everything that is started for it. */
final class WatchedGrid implements AutoCloseable {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final KeyFolders keys;
    private final String group;
    private int members;

    final Identity admin;
    final TrackerServer tracker;

    /** @param group keeps this grid apart from others that have the same credentials */
    WatchedGrid(KeyFolders keys, String group) throws IOException {
        this.keys = keys;
        this.group = group;
        admin = Identity.load(keys.folder().resolve("admin"));
        tracker = kept(
                TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(group), false, admin)));
    }

    <T extends AutoCloseable> T kept(T closeable) {
        open.push(closeable);
        return closeable;
    }

    /** Issues credentials with the role {@code user}. */
    Identity join(String name) throws Exception {
        keys.join(
                name,
                Set.of(Role.USER),
                new HostPort(tracker.address().host(), tracker.address().port()));
        return Identity.load(keys.folder().resolve(name));
    }

    /** Returns a new member, because the programs in one process share a session for each member. */
    Identity newUser() throws Exception {
        return join(group + "-" + ++members);
    }

    private GridNetwork network(Identity member) {
        return new GridNetwork(List.of(tracker.address()), List.of(group), GridNetwork.LOOPBACK, false, member);
    }

    SpaceAddress startSpace() throws Exception {
        SpaceHost host = kept(SpaceHost.start(new SpaceHostConfig("docs", network(admin), 0)));
        assertThat(host.awaitRegistered(Duration.ofMinutes(1))).isTrue();
        return host.address();
    }

    /** Waits for the space that another process hosts. */
    SpaceAddress findSpace() throws IOException {
        try (var directory = new GridSpaceDirectory(network(admin));
                var client = directory.connect("docs")) {
            return client.address();
        }
    }

    ConsoleServer startConsole(Identity member) throws IOException {
        return kept(ConsoleServer.start(GridNetwork.LOOPBACK, 0, new GridSpaceDirectory(network(member)), member));
    }

    @Override
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
