package org.gridspace.console.node;

import java.util.List;
import java.util.function.Function;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.server.host.Keeping;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.WorkerConfig;
import org.jspecify.annotations.Nullable;

/**
 * What a node is to be, as far as its settings say it. Immutable.
 *
 * @param host its own address; null: the one by which it reaches its tracker
 * @param trackers besides that of its keys
 * @param groups to search by multicast; none: the public one, and only if there's no tracker
 * @param peers members to ask while no tracker answers
 * @param trackerPort where it's a tracker itself; null: only if it has the grid's authority; 0: not
 * @param hosting null for no space
 * @param worker its worker in a network; null for none
 * @param logBytes of each file of its log
 */
public record Plan(
        @Nullable String host,
        boolean insecureNetwork,
        List<TrackerAddress> trackers,
        List<String> groups,
        List<HostPort> peers,
        @Nullable Integer trackerPort,
        @Nullable Hosting hosting,
        Relaying relaying,
        @Nullable Function<GridNetwork, WorkerConfig> worker,
        long logBytes) {
    /**
     * Its space.
     *
     * @param name null: the machine's
     * @param keeping null: in memory
     */
    public record Hosting(
            @Nullable String name, int port, @Nullable Keeping keeping) {}

    /**
     * Relays that it uses and offers.
     *
     * @param isUsed whether it asks for one
     * @param named the one to use in any case; null: any, if it can't be reached
     * @param rate bytes a second for others; 0: none; null: as usual, once it's known that it can be reached
     */
    public record Relaying(
            boolean isUsed,
            @Nullable HostPort named,
            @Nullable Long rate) {}
}
