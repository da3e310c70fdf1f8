package org.gridspace.cli.command;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.gridspace.common.Texts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * Base class of the commands; provides the help options, {@code --verbose} and the output streams. {@code call} returns
 * the exit code, and any exception that it throws is reported to the user.
 */
@Command(mixinStandardHelpOptions = true, versionProvider = VersionProvider.class)
public abstract class BaseCommand implements Callable<Integer> {
    private static final String VERBOSE = "--verbose";
    private static final String LOG_LEVEL = "gridspace.log.level"; // read by log4j2.xml

    @Spec
    private CommandSpec spec;

    /** Raises the log level. Called by picocli before anything is logged. */
    @Option(
            names = VERBOSE,
            description = "Log lifecycle events to standard error and print stack traces for errors. Default: off.")
    final void setVerbose(boolean verbose) {
        if (verbose) {
            System.setProperty(LOG_LEVEL, "INFO");
        }
    }

    /** Suppresses warnings, for commands in which they are expected. Must be called before anything is logged. */
    public final void logErrorsOnly() {
        if (System.getProperty(LOG_LEVEL) == null) {
            System.setProperty(LOG_LEVEL, "ERROR");
        }
    }

    /** Returns whether {@code --verbose} was given to the innermost subcommand. */
    public static boolean isVerbose(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        return last.hasMatchedOption(VERBOSE);
    }

    /** Returns the writer for results and READY lines. Nothing else may be written to it. */
    public final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Returns the writer for errors and progress messages. */
    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a warning after the command's name. */
    public final void warn(String text) {
        err().println(spec.qualifiedName() + ": " + Texts.cleanedLines(text, text.length()));
        err().flush();
    }

    /** Returns picocli's model of this command. */
    public final CommandSpec spec() {
        return spec;
    }
}
