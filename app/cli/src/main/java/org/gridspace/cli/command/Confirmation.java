package org.gridspace.cli.command;

import java.io.Console;
import java.io.PrintWriter;
import java.util.Locale;

/** Asks the user at the terminal before a command does something that cannot be undone. */
public final class Confirmation {
    private Confirmation() {}

    /**
     * Prints the consequences and the question, and returns whether the user agrees.
     *
     * @param asker the command or option that asks, for the usage error that occurs without a terminal
     */
    public static boolean ask(String asker, PrintWriter err, String consequences, String question) {
        Console terminal = System.console();
        if (terminal == null) {
            throw UsageErrors.of(asker + " cannot ask for confirmation without a terminal; add --yes");
        }
        err.println(consequences);
        err.flush();
        String answer = terminal.readLine("%s [y/N] ", question);
        return answer != null && answer.strip().toLowerCase(Locale.ROOT).startsWith("y");
    }
}
