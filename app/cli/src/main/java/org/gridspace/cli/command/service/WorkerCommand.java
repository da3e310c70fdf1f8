package org.gridspace.cli.command.service;

import java.nio.file.Files;
import java.util.concurrent.CountDownLatch;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.NetworkOptions;
import org.gridspace.cli.node.MetricsSettings;
import org.gridspace.cli.node.WorkerMetrics;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.process.FatalErrorHandler;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.webui.http.MetricsServer;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code gridspace worker}, which takes tasks, runs them in a sandbox and writes their results. */
@Command(
        name = "worker",
        header = "Start a worker that runs tasks in a sandbox.",
        description = {
            "Take tasks from the spaces of the grid, run them in a sandbox under a"
                    + " Java policy file, and write their results. Once the worker is"
                    + " registered, or if no tracker is running yet, it prints:",
            "READY worker ID HOST:PID"
        })
public final class WorkerCommand extends BaseCommand {

    @Mixin
    private NetworkOptions network;

    @Mixin
    private WorkerOptions options;

    @Mixin
    private MetricsOptions metrics;

    @Override
    public Integer call() throws Exception {
        FatalErrorHandler.install("worker");
        GridNetwork grid = network.network();
        WorkerConfig config = options.config().apply(grid);
        if (!Files.isRegularFile(config.policy())) {
            throw new CommandFailedException(ExitCode.POLICY, PolicyLocator.notFound(config.policy()));
        }
        MetricsSettings scraping = metrics.settings();
        network.warnIfInsecure(err());
        ServiceStartupChecks.requireNotRevoked(grid);
        var counters = new WorkerMetrics();
        MetricsServer scraped = scraping == null
                ? null
                : CloseOnShutdown.of(scraping.serve(grid, (scrape, reader) -> counters.report(scrape, true)))
                        .get();
        WorkerNode worker = counters.count(WorkerNode.start(config));
        CloseOnShutdown.of(worker);
        ServiceLifecycle.logVersion("worker");
        ServiceStartupChecks.await(grid, worker::awaitRegistered);
        return ServiceLifecycle.serve(out(), "worker " + worker.id() + " " + worker.address(), () -> {
            MetricsOptions.print(out(), scraped);
            new CountDownLatch(1).await();
        });
    }
}
