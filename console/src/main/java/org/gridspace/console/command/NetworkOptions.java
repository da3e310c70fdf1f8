package org.gridspace.console.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import picocli.CommandLine.Option;

/** Where the grid is: what every command takes that joins or asks one. */
class NetworkOptions extends HostOptions {
    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            description =
                    "A tracker to join; may be repeated. Default: the one of this machine's keys, else those found by multicast.")
    private List<String> trackers = new ArrayList<>();

    /** The network that the options describe; a tracker's address or a host that is refused ends the command with 2. */
    final GridNetwork network() {
        List<TrackerAddress> addresses = trackers.stream()
                .map(Misuse.checking("--tracker", TrackerAddress::parse))
                .toList();
        return Misuse.told(() ->
                new GridNetwork(addresses.isEmpty() ? remembered() : addresses, groups(), host(), insecureNetwork()));
    }

    /** The tracker at which this machine has joined, unless groups are to be searched. */
    private List<TrackerAddress> remembered() {
        Membership keys = insecureNetwork() || !groups().equals(GridNetwork.PUBLIC_GROUP) ? null : Keys.ofProcess();
        try {
            return keys == null
                    ? List.of()
                    : keys.folder().tracker().map(at -> new TrackerAddress(at.host(), at.port())).stream()
                            .toList();
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.USAGE, e.getMessage() + "; name the tracker with --tracker", e);
        }
    }

    /** Whether a tracker is named, and not just any that answers will do. */
    boolean isNamed() {
        return !trackers.isEmpty();
    }
}
