package org.gridspace.cli.command.service;

import java.io.PrintWriter;
import java.net.BindException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.BindOptions;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.PortValidator;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.process.FatalErrorHandler;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.tracker.relay.Relay;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code gridspace tracker}, which starts a Jini lookup service that lists the members of a grid. */
@Command(
        name = "tracker",
        header = "Start a tracker, through which members find each other.",
        description = {
            "Start a Jini lookup service with which hosts and workers register."
                    + " GET /peers on its HTTP port returns the registered members as"
                    + " JSON. When the tracker is listening, it prints:",
            "READY tracker - jini://HOST:PORT http://HOST:PORT"
        })
public final class TrackerCommand extends BaseCommand {
    @Mixin
    private BindOptions network;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "4160",
            description = "Port for discovery and joining; 0 selects any free port. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            defaultValue = "8460",
            description = "HTTP port for GET /peers and for downloading proxy classes; 0"
                    + " selects 4232, or any free port on loopback. Default: ${DEFAULT-VALUE}.")
    private int http;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Directory in which to store registrations so that they survive a restart. Default: none.")
    private @Nullable Path data;

    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            description = "Address of another tracker of the same grid, whose members should"
                    + " also use this tracker; may be repeated. Default: the tracker"
                    + " stored with this machine's credentials.")
    private List<String> trackers = new ArrayList<>();

    @Option(
            names = "--relay-rate",
            paramLabel = "SIZE",
            description = "Maximum data per second to relay for hosts that cannot be reached"
                    + " directly, such as 512kb or 10mb; a bare number means bytes."
                    + " Requires credentials. Default: no relay.")
    private @Nullable String relayRate;

    @Override
    public Integer call() throws Exception {
        FatalErrorHandler.install("tracker");
        PrintWriter out = out();
        TrackerConfig config = UsageErrors.validate(() -> new TrackerConfig(
                network.host(),
                PortValidator.check("--port", port),
                PortValidator.check("--http", http),
                data,
                network.groups(),
                network.insecureNetwork()));
        network.warnIfInsecure(err());
        MemberCredentials keys = config.identity().credentials();
        List<TrackerAddress> others = trackers.stream()
                .map(UsageErrors.checking("--tracker", TrackerAddress::parse))
                .toList();
        UsageErrors.validate(
                () -> new GridNetwork(others, List.of(), config.host(), config.insecureNetwork(), config.identity()));
        long rate = relayRate == null ? 0 : NodeOptions.rate("--relay-rate", relayRate);
        if (rate > 0 && keys == null) {
            throw UsageErrors.of("--relay-rate requires credentials, because a relay forwards only encrypted traffic");
        }
        CertificateAuthority authority =
                keys == null ? null : CertificateAuthority.of(keys).orElse(null);
        TrackerServer tracker = start(config, authority);
        CloseOnShutdown.of(tracker);
        ServiceLifecycle.logVersion("tracker");

        if (authority != null) {
            authority.setTracker(tracker.address());
        }
        List<TrackerAddress> known = others.isEmpty() && keys != null && authority == null
                ? TrackerAddress.ofKeys(config.identity())
                : others;
        tracker.introduceTo(known, config.insecureNetwork());
        if (rate > 0) {
            CloseOnShutdown.of(Relay.start(config.host(), Relay.DEFAULT_PORT, rate, config.identity()));
        }
        return ServiceLifecycle.serve(
                out, "tracker - jini://" + tracker.address() + " " + tracker.http(), tracker::awaitClosed);
    }

    private TrackerServer start(TrackerConfig config, @Nullable CertificateService desk) throws Exception {
        try {
            return TrackerServer.start(config, desk);
        } catch (BindException e) {
            throw new CommandFailedException(
                    ExitCode.TAKEN, e.getMessage() + " (now --port " + port + " --http " + http + ")", e);
        }
    }
}
