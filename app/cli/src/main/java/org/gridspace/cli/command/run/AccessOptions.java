package org.gridspace.cli.command.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.local.CommandLineAccess;
import picocli.CommandLine.Option;

/** The options that open the sandbox for the tasks of a grid that a command or its program starts. */
final class AccessOptions {
    @Option(
            names = "--read",
            paramLabel = "DIR",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Let the tasks of a grid that the command or its program starts read this folder or file on their machine. May be repeated. Default: only the working directory.")
    private List<Path> read = new ArrayList<>();

    @Option(
            names = "--write",
            paramLabel = "DIR",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Let those tasks read and change this folder or file. A missing folder is created. May be repeated. Default: none.")
    private List<Path> write = new ArrayList<>();

    @Option(
            names = "--programs",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description = "Let those tasks start programs inside their sandbox. Default: off.")
    private boolean programs;

    @Option(
            names = "--unconfined",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Run those tasks without a sandbox, with your files, environment, network and programs. Default: off.")
    private boolean unconfined;

    /** Returns whether tasks may start programs. */
    boolean allowsPrograms() {
        return programs || unconfined;
    }

    /** Gives the access to all grids that this process starts. */
    CommandLineAccess install(LaunchOptions launch) {
        CommandLineAccess access = CommandLineAccess.install(read, write, unconfined, programs);
        if (launch.hasPolicy() && access.isUnused()) {
            throw UsageErrors.of(
                    "--read, --write, --programs and --unconfined cannot be combined with --policy; grant the access in the file instead");
        }
        return access;
    }
}
