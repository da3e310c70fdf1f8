package org.gridspace.cli.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.WorkerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Holds the configuration of a node, as given by its settings. Immutable.
 *
 * @param host the address to bind to; null for the address that routes to the tracker
 * @param trackers trackers in addition to the one stored with the credentials
 * @param groups the groups to search by multicast; if empty, the public group is searched, but only if there is no
 *     tracker
 * @param peers members to contact while no tracker responds
 * @param trackerPort the port of the node's own tracker; 0 for no tracker; null to run a tracker only if this machine
 *     has the grid's certificate authority
 * @param hosting the settings of the space; null for no space
 * @param worker creates the worker's configuration for a network; null for no worker
 * @param metrics the settings of the metrics port; null for no port
 * @param heapBytes the maximum heap size in bytes; null for the JVM's default
 * @param logBytes the maximum size of each log file in bytes
 */
public record NodeConfig(
        @Nullable String host,
        boolean insecureNetwork,
        List<TrackerAddress> trackers,
        List<String> groups,
        List<HostPort> peers,
        @Nullable Integer trackerPort,
        @Nullable SpaceSettings hosting,
        RelaySettings relaying,
        @Nullable Function<GridNetwork, WorkerConfig> worker,
        @Nullable MetricsSettings metrics,
        @Nullable Long heapBytes,
        long logBytes) {
    /** Returns the JVM option that applies the heap size, if one is set. */
    public Optional<String> heapOption() {
        return Optional.ofNullable(heapBytes).map(bytes -> "-Xmx" + bytes);
    }

    /** Returns the absolute path of the directory that the settings name for the node's space, if they name one. */
    public Optional<Path> dataDirectory() {
        return Optional.ofNullable(hosting)
                .map(SpaceSettings::storage)
                .filter(storage -> !storage.isDefault())
                .map(storage -> storage.directory().toAbsolutePath());
    }

    /**
     * The settings of the node's space.
     *
     * @param name the name of the space; null to use the node's name
     * @param storage the storage configuration; null for an in-memory space
     */
    public record SpaceSettings(
            @Nullable String name, int port, @Nullable StorageConfig storage) {}

    /**
     * The settings for using a relay and for acting as one.
     *
     * @param isUsed whether the node may use a relay
     * @param named the relay to always use; null to use any relay, and only if the node cannot be reached directly
     * @param rate the bytes per second to relay for other hosts; 0 for none; null for the default rate once the node is
     *     known to be reachable
     */
    public record RelaySettings(
            boolean isUsed,
            @Nullable HostPort named,
            @Nullable Long rate) {}
}
