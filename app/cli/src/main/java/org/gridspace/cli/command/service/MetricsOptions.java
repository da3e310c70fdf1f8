package org.gridspace.cli.command.service;

import java.io.PrintWriter;
import org.gridspace.cli.command.PortValidator;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.node.MetricsSettings;
import org.gridspace.webui.http.MetricsServer;
import org.gridspace.webui.http.MetricsToken;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Declares the options with which a node, a worker or a host serves its metrics. */
final class MetricsOptions {
    private static final String NONE = "none";

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT|none",
            description = "Port on which to serve this process's metrics for Prometheus, at /metrics; 0 selects any"
                    + " free port. Default: none.")
    private String port = NONE;

    @Mixin
    private final MetricsTokenOption token = new MetricsTokenOption();

    /** Validates the options and returns the settings, or null if no port is set. */
    @Nullable
    MetricsSettings settings() {
        MetricsToken checked = token();
        if (port.equals(NONE)) {
            return null;
        } else if (!port.matches("\\d{1,9}")) {
            throw UsageErrors.of("--metrics-port " + port + ": must be a port number such as 9470, or none");
        }
        return new MetricsSettings(PortValidator.check("--metrics-port", Integer.parseInt(port)), checked);
    }

    @Nullable
    MetricsToken token() {
        return token.token();
    }

    /** Prints the URL of a server, if there is one. */
    static void print(PrintWriter out, @Nullable MetricsServer server) {
        if (server != null) {
            out.println("Metrics: " + server.uri());
            out.flush();
        }
    }
}
