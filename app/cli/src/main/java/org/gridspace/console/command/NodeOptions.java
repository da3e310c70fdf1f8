package org.gridspace.console.command;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.gridspace.console.node.Plan;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.Keeping;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.relay.Relay;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.MachineMemory;
import org.gridspace.worker.WorkerConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A node's settings: each is an option of {@code gridspace node}, and without its dashes a line of the file. */
final class NodeOptions {
    private static final String NONE = "none";
    private static final String AUTO = "auto";
    private static final long LEAST_LOG_BYTES = 1 << 10;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description =
                    "The address of this machine to bind to and to tell others. Default: with keys the one that leads to the tracker, else loopback.")
    private @Nullable String host;

    @Option(
            names = "--insecure-network",
            description = "Allow an address beyond loopback without keys: whoever reaches a port may use it.")
    private boolean insecureNetwork;

    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "A tracker to join, besides the one of this machine's keys; may be repeated.")
    private List<String> trackers = new ArrayList<>();

    @Option(
            names = "--groups",
            paramLabel = "GROUP",
            split = ",",
            description = "Discovery groups to search by multicast. Default: the public one, if there is no tracker.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--peer",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "A member to ask while no tracker answers; may be repeated.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--tracker-port",
            paramLabel = "PORT|none",
            description = "Be a tracker, too. Default: at 4160 on the machine that has the grid's authority.")
    private @Nullable String trackerPort;

    @Option(
            names = "--space",
            paramLabel = "NAME|none",
            description =
                    "The space for this machine's programs. Default: one of the member's name, if it has the role host.")
    private @Nullable String space;

    @Option(names = "--port", paramLabel = "PORT", description = "Port of the space. Default: any free one.")
    private int port;

    @Mixin
    private final KeepingOptions keeping = new KeepingOptions();

    @Option(
            names = "--relay",
            paramLabel = "auto|none|HOST",
            description = "The relay through which others reach the space. Default: auto, any if they can't otherwise.")
    private String relay = AUTO;

    @Option(
            names = "--relay-rate",
            paramLabel = "SIZE|none",
            description =
                    "How much to pass on for other hosts in a second. Default: 10m, if others can reach this machine.")
    private @Nullable String relayRate;

    @Option(
            names = "--work",
            paramLabel = "true|false",
            arity = "1",
            description = "Whether to run tasks. Default: true, if it has the role worker.")
    private boolean works = true;

    @Mixin
    private final WorkerOptions worker = new WorkerOptions();

    @Option(
            names = "--log-size",
            paramLabel = "SIZE",
            description = "Of each of the five files of its log. Default: 4m.")
    private String logSize = "4m";

    /** What they say; looks no name up. */
    Plan plan() {
        Function<GridNetwork, WorkerConfig> config = worker.config();
        worker.policy().filter(file -> !Files.isRegularFile(file)).ifPresent(file -> {
            throw Misuse.of("no policy file " + file);
        });
        long logBytes = Misuse.checking("--log-size", MachineMemory::parse).apply(logSize);
        if (logBytes < LEAST_LOG_BYTES) {
            throw Misuse.of("--log-size is 1k or more");
        }
        return new Plan(
                host == null
                        ? null
                        : Misuse.checking("--host", text -> new HostPort(text, 0).host())
                                .apply(host),
                insecureNetwork,
                trackers.stream()
                        .map(Misuse.checking("--tracker", TrackerAddress::parse))
                        .toList(),
                groups.stream().map(String::strip).toList(),
                peers.stream().map(Misuse.checking("--peer", Gossip::peer)).toList(),
                trackerPort(),
                hosting(),
                relaying(),
                works ? config : null,
                logBytes);
    }

    private @Nullable Integer trackerPort() {
        String said = trackerPort;
        if (said == null || said.equals(NONE)) {
            return said == null ? null : Integer.valueOf(0);
        } else if (!said.matches("[1-9]\\d{0,4}")) {
            throw Misuse.of("--tracker-port " + said + ": a port such as 4160, or none");
        }
        return PortOption.check("--tracker-port", Integer.parseInt(said));
    }

    private Plan.@Nullable Hosting hosting() {
        String name = space;
        if (name != null) {
            Misuse.told(() -> new SpaceHostConfig(name, GridNetwork.loopback(), 0, 0));
        }
        var hosting = new Plan.Hosting(name, PortOption.check("--port", port), keeping.keeping());
        Keeping kept = hosting.keeping();
        if (kept != null && Files.isRegularFile(kept.directory())) {
            throw Misuse.of("--data " + kept.directory() + " is a file, and no folder");
        }
        return NONE.equals(name) ? null : hosting;
    }

    private Plan.Relaying relaying() {
        HostPort named = relay.equals(AUTO) || relay.equals(NONE)
                ? null
                : Misuse.checking("--relay", Relay::place).apply(relay);
        String rate = relayRate;
        if (rate == null) {
            return new Plan.Relaying(!relay.equals(NONE), named, null);
        }
        return new Plan.Relaying(!relay.equals(NONE), named, rate.equals(NONE) ? 0L : rate("--relay-rate", rate));
    }

    /** Bytes a second for a relay. */
    static long rate(String option, String text) {
        return Misuse.checking(option, said -> Relay.requireRate(MachineMemory.parse(said)))
                .apply(text);
    }
}
