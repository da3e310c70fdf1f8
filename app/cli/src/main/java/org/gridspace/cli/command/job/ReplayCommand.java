package org.gridspace.cli.command.job;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.cache.SavedFailure;
import org.gridspace.cache.SavedFailure.Key;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Table;
import org.gridspace.cli.program.UserProgram;
import org.gridspace.cli.replay.Replay;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.common.Texts;
import org.gridspace.debug.DebuggerRelay;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace replay}, which runs a failed task again on this machine. */
@Command(
        name = "replay",
        header = "Run a failed task again on this machine.",
        description = {
            "Run a saved failure with the values that it had, without a grid and without a sandbox, and print its result or exception. Without ID, list the saved failures.",
            "Programs under `gridspace run`, and jobs with a cache, save up to three failures of each job for seven days."
        })
public final class ReplayCommand extends BaseCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "The failure, such as 3f2a/1.")
    private @Nullable String id;

    @Option(
            names = "--code",
            paramLabel = "PROGRAM",
            description = "Use this source file, jar or class path. Default: the code that has failed.")
    private @Nullable String code;

    @Option(
            names = "--debug",
            description = "Wait for a debugger on a loopback port. On Linux, only you can attach. Default: off.")
    private boolean debugs;

    @Option(names = "--debug-port", paramLabel = "PORT", description = "The port for --debug. Default: 5005.")
    private int debugPort = 5005;

    @Option(
            names = "--batch",
            description =
                    "First run the elements that preceded the failed one in its batch. Default: only if they draw random numbers.")
    private boolean runsBatch;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (id == null) {
            return list();
        }
        SavedFailure failure = SavedFailure.all().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> UsageErrors.of("there is no saved failure " + id + "; `gridspace replay` lists them"));
        try (var replay = new Replay(failure);
                DebuggerRelay debugger = debugs ? listenForDebugger() : null) {
            if (code == null) {
                replay.requireSameLibraries();
            } else {
                replay.useCode(placesOf(code));
            }
            Map<String, String> saved = failure.description();
            String job = saved.getOrDefault(Key.JOB_NAME.name(), "");
            err().println("gridspace replay: running "
                    + saved.getOrDefault(Key.WHAT.name(), "")
                            .replaceFirst("^Element", "element")
                            .replaceFirst("^Task", "task")
                    + " of " + Texts.cleaned(job, job.length()) + " without a sandbox"
                    + (debugger == null
                            ? ""
                            : "; attach a debugger, as with: jdb -attach 127.0.0.1:" + debugger.port()));
            err().flush();
            if (debugger != null) {
                out().println(debugger.announcement());
                out().flush();
            }
            return replay.run(runsBatch, code != null, debugger);
        } catch (IllegalArgumentException | NotCacheableException e) {
            throw UsageErrors.of(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable DebuggerRelay listenForDebugger() {
        try {
            return DebuggerRelay.open(
                    "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=" + debugPort, null);
        } catch (IOException e) {
            throw UsageErrors.of(e.getMessage() + " with --debug-port");
        }
    }

    private List<URL> placesOf(String given) throws IOException {
        if (given.endsWith(".java")) {
            return UserProgram.classPathOf(Path.of(given), err());
        }
        List<URL> places = new ArrayList<>();
        for (String entry : given.split(File.pathSeparator, -1)) {
            if (!Files.exists(Path.of(entry))) {
                throw UsageErrors.of("no such file: " + entry + "; check the path after --code");
            }
            places.add(Path.of(entry).toUri().toURL());
        }
        return places;
    }

    private int list() throws IOException {
        var table = new Table("ID", "TIME", "JOB", "WHAT", "FAILURE");
        for (SavedFailure each : SavedFailure.all()) {
            Map<String, String> saved = each.description();
            table.add(
                    each.id(),
                    CacheCommand.timeOf(each.time()),
                    saved.getOrDefault(Key.JOB_NAME.name(), ""),
                    saved.getOrDefault(Key.WHAT.name(), ""),
                    saved.getOrDefault(Key.FAILURE.name(), ""));
        }
        table.print(out());
        return ExitCode.DONE.number();
    }
}
