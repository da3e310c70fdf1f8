package org.gridspace.grid;

import java.util.function.Consumer;
import org.gridspace.annotation.Internal;

/** Keeps one line that can be redrawn below the other output on a terminal. Thread-safe. */
@Internal
public final class StatusLine {
    private final Consumer<String> out;
    private String shown = ""; // guarded by this

    /** @param out prints and flushes text */
    public StatusLine(Consumer<String> out) {
        this.out = out;
    }

    /** Returns a status line on the current standard error. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // progress and task output belong on standard error
    static StatusLine onStandardError() {
        var err = System.err;
        return new StatusLine(text -> {
            err.print(text);
            err.flush();
        });
    }

    /** Replaces the status line. */
    synchronized void show(String line) {
        out.accept("\r" + line + " ".repeat(Math.max(0, shown.length() - line.length())));
        shown = line;
    }

    /** Leaves the status line on the screen, so that further output starts below it. */
    synchronized void keep() {
        if (!shown.isEmpty()) {
            shown = "";
            out.accept(System.lineSeparator());
        }
    }

    /** Prints complete lines above the status line. */
    synchronized void print(String lines) {
        out.accept(shown.isEmpty() ? lines : "\r" + " ".repeat(shown.length()) + "\r" + lines + shown);
    }
}
