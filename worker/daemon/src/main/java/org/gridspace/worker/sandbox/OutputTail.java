package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.child.protocol.ChildSettings;
import org.gridspace.failure.DeathCertificate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last lines of what a child prints: of its tasks, which comes in frames, and of its JVM, whose standard error a thread of its own
 * drains. It is a stranger's text: cut, and cleared of control characters that a terminal would obey. Of the JVM's report of a crash only
 * the beginning is kept. Thread-safe.
 */
final class OutputTail implements Runnable {
    private static final int LINES = DeathCertificate.MAX_LINES;
    private static final int LINE = DeathCertificate.MAX_LINE;
    private static final int REASON = 100;
    /** What a frame without text counts as: nobody may send them without end. */
    private static final int NOTHING = 1;

    private static final int REPORT_LINES = 8;
    private static final String CRASH = "# A fatal error has been detected by the Java Runtime Environment:";
    private static final String NATIVE = "# There is insufficient memory for the Java Runtime Environment";
    private static final String OUT_OF_MEMORY = "Terminating due to java.lang.OutOfMemoryError: ";

    private final InputStream in;
    private final long most;
    private final Runnable whenTooMuch;
    private final Deque<String> lines = new ArrayDeque<>();
    private final StringBuilder line = new StringBuilder();
    private final long slack;
    private long total; // guarded by this, as the next two
    private @Nullable String outOfMemory;
    private boolean outOfNativeMemory;
    private @Nullable String crash;
    private int reportLines; // of a report of a crash; 0 where there is none

    /**
     * Reads a child's standard error.
     *
     * @param most how many bytes it may print during one request
     * @param slack how many more before something is done about it: the child's JVM has words of its own
     * @param whenTooMuch called on the reading thread when it prints even more, perhaps more than once
     */
    OutputTail(InputStream in, long most, long slack, Runnable whenTooMuch) {
        this.in = in;
        this.most = most;
        this.slack = slack;
        this.whenTooMuch = whenTooMuch;
    }

    @Override
    public void run() {
        byte[] buffer = new byte[8_192];
        try (in) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                if (add(n)) {
                    whenTooMuch.run();
                }
                take(new String(buffer, 0, n, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            take("[its output could not be read to the end: " + e.getMessage() + "]");
        }
    }

    /** A task of the child's has printed this. */
    void printed(byte[] text) {
        if (add(Math.max(text.length, NOTHING))) {
            whenTooMuch.run();
        }
        take(new String(text, StandardCharsets.UTF_8));
    }

    private synchronized boolean add(int count) {
        total += count;
        return total > most + slack;
    }

    /** A request begins, and may print as much as any. */
    synchronized void begin() {
        total = 0;
    }

    private synchronized void take(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                endLine();
            } else if (line.length() < LINE) {
                line.append(c);
            }
        }
    }

    private synchronized void endLine() {
        String text = line.toString();
        line.setLength(0);
        if (text.equals(ChildSettings.OUTPUT_BEGINS)) {
            lines.clear();
            return;
        }
        int dying = text.lastIndexOf(OUT_OF_MEMORY);
        if (dying >= 0) {
            outOfMemory = DeathCertificate.cleaned(text.substring(dying + OUT_OF_MEMORY.length()), REASON);
        }
        if (reportLines > REPORT_LINES) {
            return; // what follows tells about this machine
        }
        outOfNativeMemory |= text.contains(NATIVE);
        if (reportLines > 0 || text.contains(CRASH) || text.contains(NATIVE)) {
            if (reportLines == 2 && crash == null) {
                crash = DeathCertificate.cleaned(text.replace('#', ' ').strip(), REASON);
            }
            reportLines++;
        }
        lines.addLast(DeathCertificate.cleaned(text, LINE));
        if (lines.size() > LINES) {
            lines.removeFirst();
        }
    }

    /** The last lines, oldest first. */
    synchronized List<String> lines() {
        List<String> all = new ArrayList<>(lines);
        if (line.length() > 0) {
            all.add(DeathCertificate.cleaned(line.toString(), LINE));
        }
        return all;
    }

    /** What the JVM said was used up when it ended for want of memory; null if it said nothing of the kind. */
    synchronized @Nullable String outOfMemory() {
        return outOfMemory;
    }

    /** What the JVM said when it crashed; null if it said nothing of the kind. */
    synchronized @Nullable String crash() {
        return crash;
    }

    /** Whether the JVM said that the operating system gives it no more memory. */
    synchronized boolean outOfNativeMemory() {
        return outOfNativeMemory;
    }
}
