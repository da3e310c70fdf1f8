package org.gridspace.console.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.project.NewProject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code gridspace new DIR}: a project to begin with. */
@Command(
        name = "new",
        mixinStandardHelpOptions = true,
        header = "Makes a project to begin with.",
        description = {
            "Makes the folder DIR with a Maven project that builds at once: a program whose tasks run on a grid, one whose "
                    + "workers take entries from a space, and their test.",
            "Maven finds Gridspace in your local repository, where this command puts it."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class NewCommand extends GridCommand {
    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "The folder, which is new or empty. The project is called after it.")
    private Path folder;

    @Override
    public Integer call() throws Exception {
        Path place = folder.toAbsolutePath().normalize();
        if (Files.exists(place) && !isEmptyFolder(place)) {
            throw Misuse.of(
                    folder + (Files.isDirectory(place) ? " isn't empty" : " is a file") + ": choose another name");
        }
        NewProject made = NewProject.in(place);
        out().println(folder + " is a Maven project with Gridspace " + made.version() + ", which is in "
                + made.repository());
        if (!place.equals(Path.of("").toAbsolutePath())) {
            out().println("  cd " + quoted(folder.toString()));
        }
        out().println("  mvn package");
        out().println("  java -jar target/" + made.artifact() + ".jar");
        return ExitCode.DONE.number();
    }

    private static boolean isEmptyFolder(Path place) throws IOException {
        if (!Files.isDirectory(place)) {
            return false;
        }
        try (Stream<Path> files = Files.list(place)) {
            return files.findAny().isEmpty();
        }
    }

    /** As a shell reads it. */
    private static String quoted(String text) {
        return text.matches("[\\w./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
