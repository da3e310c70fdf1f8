package org.gridspace.grid.terminal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.common.ProgramOutput;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.jspecify.annotations.Nullable;

/** The terminal on this process's standard error. Its state is static, because all jobs share it. Thread-safe. */
public final class Terminal {
    private static final int DEFAULT_COLUMNS = 80;
    private static final long MEASUREMENT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Characters from this one on may take two columns. */
    private static final int FIRST_WIDE = 0x1100;

    @GuardedBy("Terminal.class")
    private static @Nullable StatusLine line;

    @GuardedBy("Terminal.class")
    private static @Nullable PrintStream errorOfLine;

    @GuardedBy("Terminal.class")
    private static int columns;

    @GuardedBy("Terminal.class")
    private static long measuredAtNanos;

    private Terminal() {}

    /** Returns whether a file descriptor of this process is a terminal on which lines can be redrawn. */
    public static boolean isOn(int descriptor) {
        try {
            if ("dumb".equals(System.getenv("TERM"))) {
                return false;
            }
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }

    /**
     * Returns the status line of all jobs, above which everything appears that the program prints. The standard streams
     * are redirected internally rather than replaced, because loggers and method references already hold them.
     */
    @SuppressWarnings("ReferenceEquality")
    static synchronized StatusLine statusLine() {
        PrintStream err = System.err;
        if (line == null || errorOfLine != err) {
            errorOfLine = err;
            line = err.getClass() == PrintStream.class && ObjectGraph.isSupported()
                    ? redirect(err, System.out)
                    : StatusLine.on(err);
        }
        return line;
    }

    @SuppressWarnings("ReferenceEquality")
    private static StatusLine redirect(PrintStream err, PrintStream out) {
        UnsafeFieldAccessor target = UnsafeFieldAccessor.of(FilterOutputStream.class, "out");
        if (target == null || !(target.get(err) instanceof OutputStream rawError)) {
            return StatusLine.on(err);
        }
        String encoding = System.getProperty("stderr.encoding", System.getProperty("sun.stderr.encoding"));
        Charset charset = encoding != null && Charset.isSupported(encoding)
                ? Charset.forName(encoding)
                : Charset.defaultCharset();
        StatusLine made = StatusLine.on(new PrintStream(rawError, true, charset));
        target.set(err, made.above(rawError));
        if (out != err && isOn(1) && target.get(out) instanceof OutputStream rawOutput) {
            target.set(out, made.above(rawOutput));
        }
        return made;
    }

    /** Returns the width of the terminal, which is at most a few seconds old. */
    public static synchronized int columns() {
        if (columns == 0 || System.nanoTime() - measuredAtNanos > MEASUREMENT_NANOS) {
            columns = Stream.of(askForColumns(), String.valueOf(System.getenv("COLUMNS")))
                    .filter(text -> text.matches("[1-9][0-9]{0,3}"))
                    .mapToInt(Integer::parseInt)
                    .findFirst()
                    .orElse(DEFAULT_COLUMNS);
            measuredAtNanos = System.nanoTime();
        }
        return columns;
    }

    private static String askForColumns() {
        var stty = new ProcessBuilder("sh", "-c", "stty size <&2 2>/dev/null");
        String size = ProgramOutput.of(stty.redirectError(ProcessBuilder.Redirect.INHERIT))
                .strip();
        return size.substring(size.indexOf(' ') + 1);
    }

    /** Returns the most columns that a text may take. */
    public static int widthOf(String text) {
        return text.codePoints().map(each -> each < FIRST_WIDE ? 1 : 2).sum();
    }

    /** Returns the longest start of a text that fits into the given columns. */
    public static String cut(String text, int width) {
        String start = text;
        while (widthOf(start) > Math.max(0, width)) {
            start = start.substring(0, start.offsetByCodePoints(start.length(), -1));
        }
        return start;
    }
}
