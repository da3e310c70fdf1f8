package org.gridspace.cli.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.discovery.GridNetwork;
import picocli.CommandLine.Option;

/** Declares the options that select the bind address and the discovery groups. */
public class BindOptions {
    @Option(
            names = "--groups",
            paramLabel = "GROUP",
            split = ",",
            description = "Discovery groups, separated by commas. Default: the public group.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "Local address to bind to and to advertise to other members. Default: 127.0.0.1 (loopback).")
    private String host = GridNetwork.LOOPBACK;

    @Option(
            names = "--insecure-network",
            description = "Allow a non-loopback address without credentials. Anyone who can"
                    + " reach the port then has full access. Default: off.")
    private boolean insecureNetwork;

    /** Returns the discovery groups. The empty name stands for the public group. */
    public final List<String> groups() {
        return groups.isEmpty() ? List.of("") : List.copyOf(groups);
    }

    /** Warns the operator of a service if {@code --insecure-network} is set. */
    public final void warnIfInsecure(PrintWriter err) {
        warnIf(insecureNetwork, err);
    }

    /** Prints the same warning for a service that does not use these options. */
    public static void warnIf(boolean isInsecure, PrintWriter err) {
        if (isInsecure) {
            err.println("gridspace: --insecure-network: traffic is not encrypted, and anyone who can reach"
                    + " a port has full access; to secure the grid, run `gridspace keys init`");
            err.flush();
        }
    }

    /** Returns the address to bind to. */
    public final String host() {
        return host;
    }

    /** Returns whether a non-loopback address is allowed without credentials. */
    public final boolean insecureNetwork() {
        return insecureNetwork;
    }
}
