package org.gridspace.cli.command.entry;

import picocli.CommandLine.Option;

/** The option {@code --force} of the commands that remove or change the entries that match conditions. */
public final class ForceOption {
    @Option(
            names = "--force",
            description = "Apply a condition that may be mistaken, such as != with an enum constant that no stored"
                    + " entry has. Default: off.")
    private boolean isGiven;

    public ConditionChecker.Doubts doubts() {
        return isGiven ? ConditionChecker.Doubts.IGNORE : ConditionChecker.Doubts.REFUSE;
    }
}
