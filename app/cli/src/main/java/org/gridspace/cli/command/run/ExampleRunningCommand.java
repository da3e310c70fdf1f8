package org.gridspace.cli.command.run;

/**
 * Marks a command that runs examples. The command's help lists the examples, and options that the command does not
 * recognize are passed on to the example.
 */
public interface ExampleRunningCommand {
    /** Returns the descriptions of the examples as picocli footer lines. */
    default String[] examples() {
        return ExampleRunner.describeAll().stream()
                .map(line -> line.replace("%", "%%"))
                .toArray(String[]::new);
    }
}
