package org.gridspace.cli.command.queue;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.console.each.PipedCommand;
import org.gridspace.grid.GridExecutor;

/** Checks that the command of {@code gridspace consume} can start, which would otherwise use up the attempts of all entries. */
final class CommandStartCheck {
    /** Programs that report a missing script with an ordinary exit code, unlike a shell. */
    private static final Pattern INTERPRETER =
            Pattern.compile("(.*/)?(python|node|ruby|perl|php|lua|julia|Rscript|sh|dash)[\\d.]*");

    /** Only bash can leave its built-in commands out of the search. */
    private static final String FIND_PROGRAM =
            "if [ -n \"${BASH_VERSION-}\" ]; then test -x \"$(type -P -- \"$1\")\"; else command -v -- \"$1\"; fi";

    private CommandStartCheck() {}

    private interface Runner {
        boolean run(PipedCommand check) throws Exception;
    }

    private static boolean succeeds(Runner runner, String script, String argument) throws Exception {
        return runner.run(PipedCommand.ofScript(script, argument));
    }

    /** Checks a command that runs without a sandbox. */
    static void requireHere(List<String> command) throws Exception {
        requireProgram(command, check -> new PipedCommand.Once(check).call(), "");
    }

    private static void requireProgram(List<String> command, Runner runner, String place) throws Exception {
        String program = command.get(0);
        if (!succeeds(runner, FIND_PROGRAM, program)) {
            throw UsageErrors.of("there is no executable program '" + program + "'" + place
                    + "; for a line of shell syntax, write -- bash -euo pipefail -c 'LINE'");
        } else if (INTERPRETER.matcher(program).matches()
                && command.size() > 1
                && command.get(1).matches("[^-].*\\.\\w+")
                && !succeeds(runner, "test -r \"$1\"", command.get(1))) {
            throw UsageErrors.of("there is no readable script '" + command.get(1) + "'" + place + "; check the path");
        }
    }

    /** Checks a command that runs in the sandboxes of the pool, which have the given policy. */
    static void requireInSandbox(List<String> command, GridExecutor pool, Path policy) throws Exception {
        Runner runner = check -> {
            try {
                return pool.submit(new PipedCommand.Once(check)).get();
            } catch (ExecutionException e) {
                throw new CommandFailedException(
                        ExitCode.POLICY,
                        "cannot start a program in the sandbox; the bundled policy/programs.policy shows how to allow it: "
                                + FailureReport.of(e).line());
            }
        };
        for (String word : command) {
            if (new File(word).isFile() && !succeeds(runner, "test -r \"$1\"", word)) {
                Path folder = Path.of("").toAbsolutePath();
                throw new CommandFailedException(
                        ExitCode.POLICY,
                        "the sandbox has no file " + word + ". To offer this folder, add to " + policy
                                + ": permission java.io.FilePermission \"" + folder + "/-\", \"read\";"
                                + " permission org.gridspace.policy.SandboxPermission \"workingDirectory\", \"" + folder
                                + "\";");
            }
        }
        requireProgram(command, runner, " in the sandbox");
    }
}
