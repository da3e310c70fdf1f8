package org.gridspace.cli.command.run;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.output.Json;
import org.gridspace.common.QuantityFormat;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.local.EmbeddedGrid;
import org.gridspace.local.console.ConsoleStay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace demo}, which runs an example on an embedded grid. */
@Command(
        name = "demo",
        header = "Run an example on a temporary grid on this machine.",
        description = {
            "Start a space and a worker with sandbox processes, run an" + " example on them, and then stop them all."
        })
public final class DemoCommand extends BaseCommand implements ExampleRunningCommand {
    private static final String DEFAULT_EXAMPLE = "raytracer";
    private static final String PREVIEW = "--preview";
    private static final String SAMPLES = "--samples";

    /** Takes four times as long as the default, so that the job is still running when the browser has opened. */
    private static final String SAMPLES_TO_WATCH = "6";

    private static final int MAX_WORKERS = 256;

    @Mixin
    private OutputOptions output;

    @Parameters(
            arity = "0..*",
            paramLabel = "[EXAMPLE] [OPTION...]",
            hideParamSyntax = true,
            description = "Name of the example, followed by its options. Default: " + DEFAULT_EXAMPLE + ".")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--workers",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of tasks that run at a time, 1 to 256. Default: ${DEFAULT-VALUE}.")
    private int workers;

    @Option(
            names = "--stay",
            description = {
                "Print a link to the running job in the web console, and keep the grid running until Enter is"
                        + " pressed. The default image is rendered in a higher quality, which leaves time to watch."
                        + " Default: off."
            })
    private boolean stay;

    @Override
    public Integer call() throws Exception {
        if (workers < 1) {
            throw UsageErrors.of("--workers " + workers + ": must be at least 1");
        }
        if (workers > MAX_WORKERS) {
            throw UsageErrors.of("--workers " + workers + ": must be at most " + MAX_WORKERS);
        }
        ExampleRunner example = example();
        try (var embedded = CloseOnShutdown.of(EmbeddedGrid.start(workers))) {
            try {
                return stay ? runAndStay(example, embedded.get()) : run(example, embedded.get());
            } catch (Exception e) {
                embedded.blockIfShuttingDown();
                throw e;
            }
        }
    }

    private ExampleRunner example() {
        boolean named = !words.isEmpty() && !words.get(0).startsWith("-");
        String name = named ? words.get(0) : DEFAULT_EXAMPLE;
        List<String> options = new ArrayList<>(named ? words.subList(1, words.size()) : words);
        if (stay && name.equals(DEFAULT_EXAMPLE)) {
            if (!hasOption(options, PREVIEW)) {
                options.addAll(List.of(PREVIEW, "1"));
            }
            if (!hasOption(options, SAMPLES, "--width", "--height", "--scene")) {
                options.addAll(List.of(SAMPLES, SAMPLES_TO_WATCH));
            }
        }
        return ExampleRunner.of(name, options, spec());
    }

    private static boolean hasOption(List<String> options, String... names) {
        return options.stream().anyMatch(word -> List.of(names).contains(word.replaceFirst("=.*", "")));
    }

    @SuppressWarnings("try") // the console is only held, never referenced
    private int runAndStay(ExampleRunner example, EmbeddedGrid grid) throws Exception {
        System.setProperty(ConsoleStay.PROPERTY, "true");
        ConsoleStay.PROCESS.takeOver();
        try (var console =
                CloseOnShutdown.of(ProgramConsole.serve(grid.network(), ConsoleProvider.DEFAULT_PORT, "job"))) {
            int exitCode = run(example, grid);
            ConsoleStay.PROCESS.awaitEnter();
            return exitCode;
        }
    }

    private int run(ExampleRunner example, EmbeddedGrid grid) throws Exception {
        PrintWriter out = out();
        boolean json = output.json();
        CompletableFuture<Void> ready = grid.ready();
        interruptIfWorkersFail(ready);
        ExampleRunner.Result result;
        try {
            result = example.run(grid, json ? null : out, err());
        } catch (InterruptedException e) {
            FutureAwaiter.await(ready);
            throw e;
        }
        MemberInfo worker = worker(grid, ready);
        String level = worker.attributes().getOrDefault("sandbox", "unknown");
        String missing = worker.attributes().getOrDefault("missing", "");
        if (json) {
            example.printJson(out, result, Json.object("workers", workers, "sandbox", level, "missing", missing));
        } else {
            if (!stay) {
                out.println("To watch the grid in a browser, run: ./gridspace demo --stay");
            }
            out.println("Done in " + result.seconds() + " s by " + QuantityFormat.count(workers, "worker")
                    + ", sandbox level " + level + "."
                    + (missing.isEmpty() ? "" : " Why the level is not higher: " + missing));
            out.flush();
        }
        return result.exitCode();
    }

    /** Interrupts the current thread if the workers fail to start, because a job without workers would wait forever. */
    private static void interruptIfWorkersFail(CompletableFuture<Void> ready) {
        Thread job = Thread.currentThread();
        ready.exceptionally(failure -> {
            job.interrupt();
            return null;
        });
    }

    /** Returns the description of the grid's worker. */
    private MemberInfo worker(EmbeddedGrid grid, CompletableFuture<Void> ready) throws Exception {
        FutureAwaiter.await(ready);
        return grid.workerInfo().orElseThrow(() -> new IllegalStateException("the worker process has exited"));
    }
}
