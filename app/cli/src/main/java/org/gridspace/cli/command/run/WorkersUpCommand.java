package org.gridspace.cli.command.run;

import java.util.concurrent.CountDownLatch;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.command.service.ServiceLifecycle;
import org.gridspace.grid.Workers;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.local.console.LocalConsole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code gridspace workers up}, which keeps launched workers running for several programs. */
@Command(
        name = "up",
        header = "Start workers on other machines, for several programs.",
        description = {
            "Start workers by ssh, Slurm or Kubernetes, and keep them until Ctrl-C. Only your own programs on this machine can use them."
                    + " The command prints the options that those programs need, after the line:",
            "READY workers local jini://HOST:PORT/local"
        })
public final class WorkersUpCommand extends BaseCommand {
    @Mixin
    private LaunchOptions launch;

    @Mixin
    private AccessOptions access;

    @Option(
            names = "--console",
            description = "Print the address of a web console that shows the jobs and workers. Default: off.")
    private boolean console;

    @Override
    public Integer call() throws Exception {
        Workers workers = launch.workers(false);
        if (workers == null) {
            throw UsageErrors.of("say where to start the workers, with " + LaunchOptions.NAMES);
        }
        access.install(launch);
        if (console) {
            System.getProperties().putIfAbsent(LocalConsole.PROPERTY, "true");
        }
        String keys = ProcessCredentials.folder()
                        .filter(CredentialsDirectory::hasCredentials)
                        .isEmpty()
                ? ""
                : ProcessCredentials.VARIABLE + "=none ";
        try (ProgramGridSelector grid = ProgramGridSelector.launch("workers up", workers, err())) {
            String options = "--tracker " + grid.tracker() + " --space " + grid.space();
            return ServiceLifecycle.serve(out(), "workers " + grid.space() + " " + grid.uri(), () -> {
                out().println("  " + keys + "gridspace run " + options + " PROGRAM");
                out().println("  " + keys + "gridspace each " + options + " COMMAND"
                        + (access.allowsPrograms() || launch.hasPolicy()
                                ? ""
                                : "    # only after a restart with --unconfined or --programs"));
                out().println("  " + keys + "java -Dgridspace.uri=" + grid.uri() + " ...");
                out().flush();
                new CountDownLatch(1).await();
            });
        }
    }
}
