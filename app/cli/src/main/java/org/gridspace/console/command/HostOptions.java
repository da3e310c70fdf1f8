package org.gridspace.console.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.discovery.GridNetwork;
import picocli.CommandLine.Option;

/** Which address to bind to, and for which groups. */
class HostOptions {
    @Option(
            names = "--groups",
            paramLabel = "GROUP",
            split = ",",
            description = "Discovery groups, separated by commas. Default: the public group.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "The address of this machine to bind to and to tell others. Default: loopback, 127.0.0.1.")
    private String host = GridNetwork.LOOPBACK;

    @Option(
            names = "--insecure-network",
            description = "Allow an address beyond loopback without keys: whoever reaches the port may use it.")
    private boolean insecureNetwork;

    /** The groups, of which the public one is the empty name. */
    final List<String> groups() {
        return groups.isEmpty() ? List.of("") : List.copyOf(groups);
    }

    /** Tells a service's operator that nothing guards it. */
    final void warnIfInsecure(PrintWriter err) {
        warnIf(insecureNetwork, err);
    }

    /** The same for one with other options. */
    static void warnIf(boolean isInsecure, PrintWriter err) {
        if (isInsecure) {
            err.println(
                    "gridspace: --insecure-network: nothing is encrypted, and whoever reaches a port may use it; `gridspace keys init` ends that");
            err.flush();
        }
    }

    /** The address to bind to. */
    final String host() {
        return host;
    }

    /** Whether an address beyond loopback is wanted in spite of having no keys. */
    final boolean insecureNetwork() {
        return insecureNetwork;
    }
}
