package org.gridspace.cli.system.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import net.jini.core.entry.Entry;
import net.jini.space.JavaSpace05;
import org.gridspace.cli.system.Launched;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;

/** A tracker and hosts of durable spaces, all run as processes. Each host has its own data directory. */
public final class KeptGrid implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(60);

    private final Path folder;
    private final List<Launched> all = new ArrayList<>();
    private final String tracker;

    /** The entry that the tests store. */
    public static final class Kept implements Entry {
        private static final long serialVersionUID = 1L;
        public Integer number;
        public String kind;

        /** Creates an empty entry, as the Entry specification requires. */
        public Kept() {}

        public Kept(Integer number, String kind) {
            this.number = number;
            this.kind = kind;
        }
    }

    KeptGrid(Path folder, String... trackerJvmOptions) {
        this.folder = folder;
        Launched first =
                add(Launched.gridspaceIn(folder, List.of(trackerJvmOptions), "tracker", "--port", "0", "--http", "0"));
        tracker = first.awaitReady().get(3).substring("jini://".length());
    }

    Launched add(Launched launched) {
        all.add(launched);
        return launched;
    }

    /** Returns the tracker's {@code host:port}. */
    String tracker() {
        return tracker;
    }

    /** Starts a host for the named space, with additional command-line options. */
    Launched host(String name, String... more) {
        return hostAt(data(name), name, more);
    }

    /** Like {@link #host}, with a maximum heap such as {@code 256m}. Waits until the host is ready. */
    Launched readyHost(String heap, String name, String... more) {
        Launched host =
                add(Launched.gridspaceIn(folder, List.of("-Xmx" + heap), hostArguments(data(name), name, more)));
        host.awaitReady();
        return host;
    }

    Launched hostAt(Path data, String name, String... more) {
        return add(Launched.gridspace(hostArguments(data, name, more)));
    }

    private String[] hostArguments(Path data, String name, String... more) {
        List<String> args = new ArrayList<>(List.of("space", name, "--tracker", tracker, "--data", data.toString()));
        args.addAll(List.of(more));
        return args.toArray(String[]::new);
    }

    /** Returns the data directory of a host. */
    Path data(String name) {
        return folder.resolve(name);
    }

    /** Returns a property from the {@code host} file in a host's data directory. */
    String known(String name, String key) throws IOException {
        var known = new Properties();
        try (var in = Files.newInputStream(data(name).resolve("host"))) {
            known.load(in);
        }
        return known.getProperty(key);
    }

    GridDiscovery look() {
        return GridDiscovery.open(GridNetwork.loopback(TrackerAddress.parse(tracker)));
    }

    JavaSpace05 find(String name) throws Exception {
        try (GridDiscovery discovery = look()) {
            return discovery.awaitSpace(name, SOON).orElseThrow().proxy();
        }
    }

    @Override
    public void close() {
        all.forEach(Launched::close);
    }
}
