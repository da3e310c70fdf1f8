package org.gridspace.console.program;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;

/** The libraries that a source file names. Static functions. */
final class Libraries {
    private static final String OURS = "org.gridspace:";

    private Libraries() {}

    /** Their jars, and those that these need. Gridspace's own are here already: a file may name them for other launchers. */
    static List<Path> of(SourceFile source) {
        List<String> wanted = source.libraries().stream()
                .filter(each -> !each.startsWith(OURS))
                .toList();
        if (wanted.isEmpty()) {
            return List.of();
        }
        try {
            return MavenTools.libraries(wanted);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, source.file() + ": " + e.getMessage(), e);
        } catch (UncheckedIOException e) {
            throw new CommandFailed(ExitCode.UNREACHABLE, source.file() + ": " + e.getMessage(), e);
        }
    }
}
