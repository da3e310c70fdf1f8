package org.gridspace.console.program;

import java.nio.file.Path;
import java.util.Locale;
import javax.tools.Diagnostic;

/** A mistake in a source file as {@code javac} prints it, whichever compiler found it. Static functions. */
final class CompileError {
    private CompileError() {}

    /** File, line and what is wrong; the line itself with a mark under the place; and what else the compiler says. */
    static String text(Path file, String text, Diagnostic<?> found) {
        String[] said = found.getMessage(Locale.ROOT).strip().split("\\R", 2);
        String more = said.length > 1 ? "\n" + said[1] : "";
        if (found.getPosition() == Diagnostic.NOPOS) {
            return file + ": error: " + said[0] + more;
        }
        int at = Math.min((int) found.getPosition(), text.length());
        int start = text.lastIndexOf('\n', at - 1) + 1;
        int end = text.indexOf('\n', at);
        String line = text.substring(start, end < 0 ? text.length() : end);
        String indent = text.substring(start, at).replaceAll("[^\\t]", " ");
        return file + ":" + found.getLineNumber() + ": error: " + said[0] + "\n" + line + "\n" + indent + "^" + more;
    }
}
