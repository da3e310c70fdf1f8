package org.gridspace.local.memorymodel;

import java.io.IOException;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiFunction;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClients;
import org.gridspace.grid.HostedGrid;
import org.gridspace.local.inprocess.ForwardingGrid;
import org.gridspace.local.inprocess.SimulatedSandbox;
import org.gridspace.local.memorymodel.program.ProgramGenerator;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.worker.InProcessWorker;
import org.gridspace.worker.sandbox.TaskRunner;

/** A grid in this JVM that runs each task in a {@link SimulatedProcess}, with its own copies of the heaps. */
final class SimulatedGrid extends ForwardingGrid {
    /** All grids use the same sandboxes, because loading their classes takes longer than running a program. */
    private static final Deque<BiFunction<Integer, Runnable, TaskRunner>> IDLE_SANDBOXES =
            new ConcurrentLinkedDeque<>();

    private final SpaceServer server;
    private final HostedGrid grid;
    private final InProcessWorker worker;

    private SimulatedGrid(SpaceServer server, HostedGrid grid) {
        super(grid);
        this.server = server;
        this.grid = grid;
        worker = InProcessWorker.start(
                "simulated",
                new RemoteSpace(server.address()),
                ProgramGenerator.SLOTS,
                (task, giveBack) -> runner(task.number == null ? 0 : task.number),
                job -> {});
    }

    static SimulatedGrid start() throws IOException {
        SpaceServer server = SpaceServer.start(
                new SpaceServerConfig("simulated", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        return new SimulatedGrid(server, HostedGrid.around(new RemoteSpace(server.address()), (code, loader) -> {}));
    }

    private static TaskRunner runner(int task) {
        BiFunction<Integer, Runnable, TaskRunner> idle = IDLE_SANDBOXES.poll();
        BiFunction<Integer, Runnable, TaskRunner> sandbox = idle == null ? newSandbox() : idle;
        return sandbox.apply(task, () -> IDLE_SANDBOXES.push(sandbox));
    }

    @SuppressWarnings("unchecked") // the class is another copy of SimulatedSandbox
    private static BiFunction<Integer, Runnable, TaskRunner> newSandbox() {
        var process = new SimulatedProcess();
        try {
            return (BiFunction<Integer, Runnable, TaskRunner>) process.loadClass(SimulatedSandbox.class.getName())
                    .getConstructor(ClassLoader.class)
                    .newInstance(new ProgramLoader(process));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        grid.close();
        worker.close();
        grid.forgetSpace();
        try (server) {
            SpaceClients.shared(server.address()).close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
