package org.gridspace.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.JvmArguments;
import org.gridspace.grid.LocalOptions;

/** Adapts the options of a grid to a debugger or a flight recording in its {@code jvmOptions}. Stateless. */
final class TaskDiagnostics {
    private static final Pattern FILE = Pattern.compile("(?<=[=:,]filename=)[^,]+");
    private static final String DEFAULT_FILE = "task.jfr";

    private TaskDiagnostics() {}

    /** Returns options with one slot for a debugger, and with the right to write the folder of a recording. */
    static LocalOptions prepare(LocalOptions options) {
        List<String> jvmOptions = new ArrayList<>();
        List<Path> write = new ArrayList<>(options.write());
        for (String given : options.jvmOptions()) {
            String option = given;
            if (JvmArguments.isRecording(option)) {
                option += FILE.matcher(option).find()
                        ? ""
                        : (option.contains("=") ? "," : ":") + "filename=recordings/" + DEFAULT_FILE;
                Matcher name = FILE.matcher(option);
                Path named = Path.of(name.results().findFirst().orElseThrow().group())
                        .toAbsolutePath();
                Path file = Files.isDirectory(named) ? named.resolve(DEFAULT_FILE) : named;
                option = name.replaceFirst(Matcher.quoteReplacement(file.toString()));
                if (options.policy() == null) {
                    write.add(file.resolveSibling(""));
                }
            }
            jvmOptions.add(option);
        }
        boolean isDebugged = jvmOptions.stream().anyMatch(JvmArguments::isDebugger);
        if (isDebugged) {
            System.getLogger(TaskDiagnostics.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "For the debugger, tasks run one at a time and can use this machine's network");
        }
        return new LocalOptions(
                isDebugged ? 1 : options.workers(),
                options.memoryBytes(),
                options.time(),
                options.network(),
                options.policy(),
                jvmOptions,
                options.consolePort(),
                options.read(),
                write,
                options.unconfined());
    }
}
