package org.gridspace.console.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the grid is: what every command takes that joins or asks one. */
class NetworkOptions extends HostOptions {
    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            description =
                    "A tracker to join; may be repeated. Default: the one of this machine's keys, else those found by multicast.")
    private List<String> trackers = new ArrayList<>();

    @Option(
            names = "--peer",
            paramLabel = "HOST:PORT",
            description =
                    "A member to ask while no tracker answers; may be repeated. Default: those that were met before.")
    private List<String> peers = new ArrayList<>();

    private @Nullable GridNetwork network;

    /** The network that the options describe, the same each time; a tracker's address or a host that is refused ends the command with 2. */
    final GridNetwork network() {
        GridNetwork known = network;
        if (known == null) {
            List<TrackerAddress> addresses = trackers.stream()
                    .map(Misuse.checking("--tracker", TrackerAddress::parse))
                    .toList();
            List<HostPort> members =
                    peers.stream().map(Misuse.checking("--peer", Gossip::peer)).toList();
            known = Misuse.told(() -> node().map(NodeCard::network)
                    .orElseGet(() -> new GridNetwork(
                                    addresses.isEmpty() ? remembered() : addresses, groups(), host(), insecureNetwork())
                            .withPeers(members)));
            network = known;
        }
        return known;
    }

    /** This machine's node, for a command that only asks and is told of no grid. */
    final Optional<NodeCard> node() {
        boolean isTold =
                isNamed() || !groups().equals(GridNetwork.PUBLIC_GROUP) || !host().equals(GridNetwork.LOOPBACK);
        return isTold || isService()
                ? Optional.empty()
                : NodeCard.find().filter(card -> card.insecureNetwork() || !insecureNetwork());
    }

    /** Whether the command takes part by itself. */
    boolean isService() {
        return true;
    }

    /** The tracker at which this machine has joined, unless groups are to be searched. */
    private List<TrackerAddress> remembered() {
        try {
            return insecureNetwork() || !groups().equals(GridNetwork.PUBLIC_GROUP)
                    ? List.of()
                    : TrackerAddress.ofKeys();
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.USAGE, e.getMessage() + "; name the tracker with --tracker", e);
        }
    }

    /** Whether a tracker or a member is named, and not just any that answers will do. */
    boolean isNamed() {
        return !trackers.isEmpty() || !peers.isEmpty();
    }
}
