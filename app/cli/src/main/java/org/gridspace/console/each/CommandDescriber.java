package org.gridspace.console.each;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.naming.ElementDescriber;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/** Shows the elements of {@code each} to inspection clients as commands, which fail by their exit codes. Immutable. */
final class CommandDescriber implements ElementDescriber {
    private static final int TAIL_BYTES = 1_500;

    private final int jobs;

    /** @param jobs the number of commands that may run at once, or 0 if it is unknown */
    CommandDescriber(int jobs) {
        this.jobs = jobs;
    }

    /** Makes a job describe its elements as commands. */
    static void install(GridExecutor pool, int jobs) {
        if (pool instanceof ElementDescriber.Target job) {
            job.describeWith(new CommandDescriber(jobs));
        }
    }

    @Override
    public String noun() {
        return "command";
    }

    @Override
    public int firstNumber() {
        return 1;
    }

    @Override
    public int minWindow() {
        return Math.max(1, jobs);
    }

    @Override
    public @Nullable Failure failureIn(@Nullable Object value) {
        if (!(value instanceof CommandTask.Done done)) {
            return null;
        }
        ShellCommand.Result result = done.result();
        int code = result.exitCode();
        if (code == 0 && result.outputs().stream().allMatch(Objects::nonNull)) {
            return null;
        }
        String cause = code == ShellCommand.TIMED_OUT ? "timeout" : "exit code " + code;
        return new Failure(code == 0 ? "missing output file" : cause, () -> endOf(result.out()) + endOf(result.err()));
    }

    private static String endOf(@Nullable GridFile output) {
        if (output == null) {
            return "";
        }
        long skipped = Math.max(0, output.size() - TAIL_BYTES);
        try (InputStream in = output.open()) {
            in.skipNBytes(skipped);
            String text = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8);
            return (skipped > 0 ? "..." : "") + text + (text.endsWith("\n") ? "" : "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
