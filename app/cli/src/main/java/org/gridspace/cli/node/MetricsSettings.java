package org.gridspace.cli.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.webui.http.MetricsServer;
import org.gridspace.webui.http.MetricsToken;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the metrics port of a node, a worker or a host. Immutable.
 *
 * @param port the port, or 0 for any free port
 * @param token the token that scrapers may present, or null for none
 */
public record MetricsSettings(int port, @Nullable MetricsToken token) {
    /** Serves the metrics at the address of a network. Logs a warning if scrapers will have trouble. */
    public MetricsServer serve(GridNetwork network, MetricsServer.Source source) throws IOException {
        MetricsServer server = MetricsServer.start(network.host(), port, network.identity(), token, source);
        MemberCredentials keys = network.identity().credentials();
        if (keys != null && !network.isLoopback()) {
            HostNameCertifier.certify(keys, network.advertisedHost())
                    .ifPresent(problem -> warn(problem + "; a scraper that checks the host name rejects this server"));
        } else if (token == null && !network.isLoopback()) {
            warn("other machines are refused unless you set --metrics-token");
        }
        return server;
    }

    private static void warn(String problem) {
        // Logging configurations may use this name.
        System.getLogger(MetricsSettings.class.getName()).log(Level.WARNING, "Metrics: " + problem);
    }
}
