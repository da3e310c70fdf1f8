package org.gridspace.console.command;

import java.nio.file.Files;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.process.ProcessGuard;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gridspace worker}: takes tasks, runs them sandboxed, writes results. */
@Command(
        name = "worker",
        mixinStandardHelpOptions = true,
        header = "Starts a worker, which runs tasks in a sandbox.",
        description = {
            "Takes tasks from the spaces it finds, runs them in a sandbox under a Java policy file and writes "
                    + "their results. When it is registered, or no tracker is up yet, it prints",
            "READY worker ID HOST:PID"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class WorkerCommand extends GridCommand {

    @Mixin
    private NetworkOptions network;

    @Mixin
    private WorkerOptions options;

    @Override
    public Integer call() throws Exception {
        ProcessGuard.watch("worker");
        GridNetwork grid = network.network();
        WorkerConfig config = options.config().apply(grid);
        if (!Files.isRegularFile(config.policy())) {
            throw new CommandFailed(ExitCode.POLICY, "no policy file " + config.policy());
        }
        network.warnIfInsecure(err());
        Registration.requireNotRevoked(grid);
        WorkerNode worker = WorkerNode.start(config);
        ClosedAtExit.of(worker);
        Registration.await(grid, worker::awaitRegistered);
        return ServiceLife.serve(out(), "worker " + worker.id() + " " + worker.address());
    }
}
