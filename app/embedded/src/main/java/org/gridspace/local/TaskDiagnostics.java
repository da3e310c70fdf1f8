package org.gridspace.local;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.common.JvmArguments;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.grid.LocalOptions;
import org.gridspace.task.GridFile;
import org.gridspace.task.file.FileSaver;
import org.jspecify.annotations.Nullable;

/** Adapts the options of a grid to a debugger or a flight recording in its {@code jvmOptions}. Confined to one thread at a time. */
final class TaskDiagnostics implements AutoCloseable {
    private static final Pattern FILE = Pattern.compile("(?<=[=:,]filename=)[^,]+");
    private static final String DEFAULT_FILE = "task.jfr";

    /** The folder that tasks record into, so that they cannot change the other files in its parent. */
    private @Nullable Path recordings;

    /** Matches the names of the recordings, which tasks cannot choose. */
    private String names = "";

    /** Returns options with one slot for a debugger, and with the right to write the folder of a recording. */
    LocalOptions prepare(LocalOptions options) throws IOException {
        LocalOptions.Builder prepared = options.toBuilder(List.of());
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
                if (options.policy() == null && recordings == null) {
                    recordings =
                            Files.createTempDirectory(Files.createDirectories(file.resolveSibling("")), "recording-");
                    prepared.write(recordings);
                    names = patternOf(String.valueOf(file.getFileName()));
                    file = recordings.resolve(file.getFileName());
                }
                option = name.replaceFirst(Matcher.quoteReplacement(file.toString()));
            }
            prepared.jvmOptions(option);
        }
        if (options.jvmOptions().stream().anyMatch(JvmArguments::isDebugger)) {
            prepared.workers(1);
            System.getLogger(TaskDiagnostics.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "For the debugger, tasks run one at a time and can use this machine's network");
        }
        return prepared.build();
    }

    /** Each further process adds a number, and newer JDKs replace {@code %p} and {@code %t}. */
    private static String patternOf(String name) {
        String stem = name.replaceFirst("\\.jfr$", "");
        return Stream.of(stem.split("%[pt]", -1)).map(Pattern::quote).collect(Collectors.joining("(%[pt]|[\\d_]+)"))
                + "(-\\d+)?" + Pattern.quote(name.substring(stem.length()));
    }

    /** Saves the recordings in the place that the option names, and discards whatever else tasks have written. */
    @Override
    public void close() throws IOException {
        Path folder = recordings;
        recordings = null;
        if (folder != null) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                for (Path file : files) {
                    String name = String.valueOf(file.getFileName());
                    if (name.matches(names) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                        FileSaver.saveAs(GridFile.of(file).content(), name, folder.resolveSibling(name));
                    }
                }
            }
            TreeDeleter.tryDelete(folder);
        }
    }
}
