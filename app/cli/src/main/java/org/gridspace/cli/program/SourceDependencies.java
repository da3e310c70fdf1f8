package org.gridspace.cli.program;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;

/** Resolves the Maven dependencies that a source file declares. */
final class SourceDependencies {
    private static final String GRIDSPACE_GROUP = "org.gridspace:";

    private SourceDependencies() {}

    /**
     * Returns the jars of the declared and transitive dependencies. Gridspace's own artifacts, which a file may declare
     * for other launchers, are skipped because they are already on the class path.
     */
    static List<Path> of(SourceFile source) {
        List<String> wanted = source.libraries().stream()
                .filter(each -> !each.startsWith(GRIDSPACE_GROUP))
                .toList();
        if (wanted.isEmpty()) {
            return List.of();
        }
        try {
            return MavenTools.libraries(wanted);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(ExitCode.USAGE, source.file() + ": " + e.getMessage(), e);
        } catch (UncheckedIOException e) {
            throw new CommandFailedException(ExitCode.UNREACHABLE, source.file() + ": " + e.getMessage(), e);
        }
    }
}
