package org.gridspace.cli.command.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.project.ProjectCreator;
import org.gridspace.common.Texts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace new DIR}, which creates a starter project. */
@Command(
        name = "new",
        header = "Create a starter Maven project.",
        description = {
            "Create a ready-to-build Maven project in DIR. It contains a program that runs tasks on a"
                    + " grid, a program whose workers take entries from a space, and tests for both.",
            "The command also installs the Gridspace libraries into your local Maven repository."
        })
public final class NewCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "New or empty directory for the project. The project is named after it.")
    private Path folder;

    @Option(
            names = "--spring",
            description =
                    "Create a Spring Boot service with a durable queue instead. Outside a source checkout, Maven gets the"
                            + " starter from the release's repository. Default: off.")
    private boolean usesSpring;

    @Override
    public Integer call() throws Exception {
        Path place = folder.toAbsolutePath().normalize();
        if (Files.exists(place) && !isEmptyFolder(place)) {
            throw UsageErrors.of(
                    folder + (Files.isDirectory(place) ? " is not empty" : " is a file") + "; choose another name");
        }
        ProjectCreator made = ProjectCreator.in(place, usesSpring);
        out().println("Created the Maven project " + folder + " and installed Gridspace " + made.version() + " into "
                + made.repository() + ". To build and run it:");
        if (!place.equals(Path.of("").toAbsolutePath())) {
            out().println("  cd " + Texts.shellWord(folder.toString()));
        }
        out().println("  mvn package");
        out().println("  java -jar target/" + made.artifact() + ".jar");
        if (made.lacksStarter()) {
            warn(
                    "gridspace-spring-boot-starter is not part of this installation, but of the release's folder maven."
                            + " Unless your Maven already uses that repository, add to pom.xml:"
                            + " <repositories><repository><id>gridspace</id><url>file:///PATH/maven</url></repository></repositories>");
        }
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
}
