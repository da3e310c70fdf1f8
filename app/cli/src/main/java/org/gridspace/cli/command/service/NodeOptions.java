package org.gridspace.cli.command.service;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.gridspace.cli.command.PortValidator;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.node.NodeConfig;
import org.gridspace.common.ByteSizes;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.Identity;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.tracker.relay.Relay;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.WorkerConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Declares the settings of a node. Each is an option of {@code gridspace node} and, without the leading dashes, a key
 * in the settings file.
 */
public final class NodeOptions {
    private static final String NONE = "none";
    private static final String AUTO = "auto";
    private static final long MIN_LOG_BYTES = 1 << 10;
    private static final long MIN_HEAP_BYTES = 64 << 20;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "Local address to bind to and to advertise to other members."
                    + " Default: with credentials or --insecure-network, the address"
                    + " that routes to the tracker; otherwise loopback.")
    private @Nullable String host;

    @Option(
            names = "--insecure-network",
            description = "Allow a non-loopback address without credentials. Anyone who can"
                    + " reach a port then has full access. Default: off.")
    private boolean insecureNetwork;

    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Address of a tracker to join in addition to the one stored with this"
                    + " machine's credentials; may be repeated. It replaces the stored one if that is lost and this"
                    + " one has the certificate authority. Default: none.")
    private List<String> trackers = new ArrayList<>();

    @Option(
            names = "--groups",
            paramLabel = "GROUP",
            split = ",",
            description = "Discovery groups to search by multicast, separated by commas. Default: the"
                    + " public group if no tracker is configured, otherwise none.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--peer",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Address of a member to contact while no tracker responds; may be"
                    + " repeated. Default: previously seen members.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--tracker-port",
            paramLabel = "PORT|none",
            description = "Port on which this node also runs a tracker, or none. Default: 4160 on the"
                    + " machine that has the grid's certificate authority, otherwise none.")
    private @Nullable String trackerPort;

    @Option(
            names = "--space",
            paramLabel = "NAME|none",
            description = "Name of the space that the node serves for this machine's programs, or none. With"
                    + " credentials, a space requires the host role. Default: the member name, or"
                    + " without credentials a name derived from the machine's name.")
    private @Nullable String space;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port of the space. Default: 4234, or any free port on loopback.")
    private int port;

    @Mixin
    private final StorageOptions keeping = new StorageOptions();

    @Option(
            names = "--relay",
            paramLabel = "auto|none|HOST",
            description = "Relay through which other members reach the space. With auto, any available relay"
                    + " is used if the space cannot be reached directly. Default: auto.")
    private String relay = AUTO;

    @Option(
            names = "--relay-rate",
            paramLabel = "SIZE|none",
            description = "Maximum data per second to relay for other hosts, such as 512kb or"
                    + " 10mb, or none; a bare number means bytes. Default: 10mb if other"
                    + " members can reach this machine, otherwise none.")
    private @Nullable String relayRate;

    @Option(
            names = "--work",
            paramLabel = "true|false",
            arity = "1",
            description =
                    "Whether to run tasks. With credentials, this requires the role worker, lender or admin. Default: true.")
    private boolean works = true;

    @Mixin
    private final WorkerOptions worker = new WorkerOptions();

    @Mixin
    private final MetricsOptions metrics = new MetricsOptions();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description =
                    "Maximum Java heap of the node, which holds its space and replicas, such as 512mb or 4gb; a bare"
                            + " number means bytes. It is applied when the node starts, except on Windows. Default: a quarter of"
                            + " the memory of the machine or container.")
    private @Nullable String heap;

    @Option(
            names = "--log-size",
            paramLabel = "SIZE",
            description = "Maximum size of each log file (5 are kept), such as 512kb or"
                    + " 10mb; a bare number means bytes. Default: 4mb.")
    private String logSize = "4m";

    /** Validates the options and returns the node's configuration. Does not resolve host names. */
    public NodeConfig toConfig() {
        Function<GridNetwork, WorkerConfig> config = worker.config();
        worker.policy().filter(file -> !Files.isRegularFile(file)).ifPresent(file -> {
            throw UsageErrors.of(PolicyLocator.notFound(file));
        });
        long logBytes = UsageErrors.checking("--log-size", ByteSizes::parse).apply(logSize);
        if (logBytes < MIN_LOG_BYTES) {
            throw UsageErrors.of("--log-size must be at least 1k");
        }
        return new NodeConfig(
                host == null
                        ? null
                        : UsageErrors.checking("--host", text -> new HostPort(text, 0).host())
                                .apply(host),
                insecureNetwork,
                trackers.stream()
                        .map(UsageErrors.checking("--tracker", TrackerAddress::parse))
                        .toList(),
                groups.stream().map(String::strip).toList(),
                peers.stream().map(UsageErrors.checking("--peer", Gossip::peer)).toList(),
                trackerPort(),
                hosting(),
                relaying(),
                works ? config : null,
                metrics.settings(),
                heapBytes(),
                logBytes);
    }

    private @Nullable Long heapBytes() {
        if (heap == null) {
            return null;
        }
        long bytes = UsageErrors.checking("--heap", ByteSizes::parse).apply(heap);
        if (bytes < MIN_HEAP_BYTES) {
            throw UsageErrors.of("--heap must be at least 64m");
        }
        return bytes;
    }

    private @Nullable Integer trackerPort() {
        String value = trackerPort;
        if (value == null || value.equals(NONE)) {
            return value == null ? null : Integer.valueOf(0);
        } else if (!value.matches("[1-9]\\d{0,4}")) {
            throw UsageErrors.of("--tracker-port " + value + ": must be a port number such as 4160, or none");
        }
        return PortValidator.check("--tracker-port", Integer.parseInt(value));
    }

    private NodeConfig.@Nullable SpaceSettings hosting() {
        String name = space;
        if (name != null) {
            UsageErrors.validate(() -> new SpaceHostConfig(name, GridNetwork.loopback(Identity.ANONYMOUS), 0));
        }
        var hosting = new NodeConfig.SpaceSettings(
                name,
                PortValidator.check("--port", port),
                keeping.storage(UserFolder.gridspaceDirectory().resolve("space")));
        StorageConfig kept = hosting.storage();
        if (kept != null && !kept.isDefault() && Files.isRegularFile(kept.directory())) {
            throw UsageErrors.of("--data " + kept.directory() + " is a file; specify a directory");
        }
        return NONE.equals(name) ? null : hosting;
    }

    private NodeConfig.RelaySettings relaying() {
        HostPort named = relay.equals(AUTO) || relay.equals(NONE)
                ? null
                : UsageErrors.checking("--relay", Relay::place).apply(relay);
        String rate = relayRate;
        if (rate == null) {
            return new NodeConfig.RelaySettings(!relay.equals(NONE), named, null);
        }
        return new NodeConfig.RelaySettings(
                !relay.equals(NONE), named, rate.equals(NONE) ? 0L : rate("--relay-rate", rate));
    }

    /** Parses a relay's rate limit and returns it in bytes per second. */
    static long rate(String option, String text) {
        return UsageErrors.checking(option, value -> Relay.requireRate(ByteSizes.parse(value)))
                .apply(text);
    }
}
