package org.gridspace.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** The exit code and output of a command that ran in the test's own process. */
public record Ran(int exitCode, String out, String err) {
    public static Ran gridspace(String... args) {
        var out = new StringWriter();
        var err = new StringWriter();
        int code = GridspaceCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
        return new Ran(code, out.toString(), err.toString());
    }

    List<String> errorLines() {
        return err.lines().toList();
    }
}
