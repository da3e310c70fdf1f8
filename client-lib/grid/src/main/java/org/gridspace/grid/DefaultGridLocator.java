package org.gridspace.grid;

import java.io.IOException;
import java.util.List;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.space.GridAddress;
import org.gridspace.keys.Identity;

/** Finds the grid for a program that does not specify an address. Stateless. */
final class DefaultGridLocator {
    private DefaultGridLocator() {}

    /** Implements {@link Grid#connect()}. */
    static Grid connect(ConnectOptions options) {
        if (options.credentials() != null) { // the property and the node refer to the grid of the default credentials
            return connectToRecordedTracker(options);
        }
        String uri = System.getProperty("gridspace.uri");
        if (uri != null) {
            return ConnectedGrid.connect(GridAddress.parse(uri), options);
        }
        NodeCard node = NodeCard.find().orElse(null);
        if (node != null) {
            GridNetwork network = node.network();
            return ConnectedGrid.connect(
                    network,
                    node.space().isEmpty() ? null : node.space(),
                    options.limit(),
                    () -> NodeCard.find().map(NodeCard::network).orElse(network));
        }
        try {
            return connectToRecordedTracker(options);
        } catch (GridUnavailable e) {
            throw new GridUnavailable(
                    NodeCard.whyNot().orElse("no node is running on this machine (start one with `gridspace node`)")
                            + "; " + e.getMessage(),
                    e);
        }
    }

    private static Grid connectToRecordedTracker(ConnectOptions options) {
        Identity identity = options.identity();
        return ConnectedGrid.connect(options.network(recordedTrackers(identity), identity), null, options.limit());
    }

    private static List<TrackerAddress> recordedTrackers(Identity identity) {
        try {
            return TrackerAddress.ofKeys(identity);
        } catch (IOException e) {
            throw new GridUnavailable(String.valueOf(e.getMessage()), e);
        }
    }
}
