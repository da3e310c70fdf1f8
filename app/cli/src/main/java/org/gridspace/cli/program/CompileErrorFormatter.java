package org.gridspace.cli.program;

import java.nio.file.Path;
import java.util.Locale;
import javax.tools.Diagnostic;

/** Formats a compile error in the style of {@code javac}, regardless of which compiler reported it. */
final class CompileErrorFormatter {
    private CompileErrorFormatter() {}

    /**
     * Returns the file, line number and message, followed by the source line with a caret under the error and any
     * further details.
     */
    static String text(Path file, String text, Diagnostic<?> found) {
        String[] messageLines = found.getMessage(Locale.ROOT).strip().split("\\R", 2);
        String more = messageLines.length > 1 ? "\n" + messageLines[1] : "";
        if (found.getPosition() == Diagnostic.NOPOS) {
            return file + ": error: " + messageLines[0] + more;
        }
        int at = Math.min((int) found.getPosition(), text.length());
        int start = text.lastIndexOf('\n', at - 1) + 1;
        int end = text.indexOf('\n', at);
        String line = text.substring(start, end < 0 ? text.length() : end);
        String indent = text.substring(start, at).replaceAll("[^\\t]", " ");
        return file + ":" + found.getLineNumber() + ": error: " + messageLines[0] + "\n" + line + "\n" + indent + "^"
                + more;
    }
}
