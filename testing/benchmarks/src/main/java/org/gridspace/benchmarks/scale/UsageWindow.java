package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.scale.ConnectionTable.Connection;

/** Measures what a grid uses from the creation of this object until {@link #end}, which should be less than a minute later; see {@link ConnectionTable}. Confined to one thread. */
final class UsageWindow {
    private final SimulatedGrid grid;
    private final Sample start;
    private final ConnectionTable firstTable;

    /**
     * The resources that a grid has used.
     *
     * @param connections the connections that were open at the end or were opened in the window, except for those that
     *     the owners' hosts and masters had open at the end
     * @param nodeThreads the threads of all nodes at the end
     * @param bytes the bytes that all processes have sent
     * @param trackerBytes the bytes that the tracker has sent and received
     */
    record Usage(
            double seconds,
            Set<Connection> connections,
            long nodeThreads,
            long bytes,
            long trackerThreads,
            long trackerBytes) {}

    private record Sample(long nanos, ProcessCounters nodes, ProcessCounters tracker, ProcessCounters owners) {
        static Sample of(SimulatedGrid grid) throws IOException {
            return new Sample(
                    System.nanoTime(),
                    ProcessCounters.of(grid.nodes()),
                    ProcessCounters.of(List.of(grid.tracker())),
                    ProcessCounters.of(grid.ownersProcesses()));
        }

        long written() {
            return nodes.written() + tracker.written() + owners.written();
        }

        long trackerBytes() {
            return tracker.written() + tracker.read();
        }
    }

    UsageWindow(SimulatedGrid grid) throws IOException {
        this.grid = grid;
        firstTable = grid.connections();
        start = Sample.of(grid);
    }

    Usage end() throws IOException {
        Sample end = Sample.of(grid);
        ConnectionTable table = grid.connections();
        Set<Connection> connections = new HashSet<>(table.openedSince(firstTable));
        connections.addAll(table.open().keySet());
        for (ChildProcess process : grid.ownersProcesses()) {
            connections.removeAll(table.openedBy(ProcessCounters.sockets(process)));
        }
        return new Usage(
                (end.nanos - start.nanos) / 1e9,
                connections,
                end.nodes.threads() - grid.baseThreads(),
                end.written() - start.written(),
                end.tracker.threads(),
                end.trackerBytes() - start.trackerBytes());
    }
}
