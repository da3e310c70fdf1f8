package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.child.protocol.SandboxProcessSettings;
import org.gridspace.failure.DeathCertificate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last lines of a sandbox process's output. Task output arrives in frames, and the JVM's standard error is
 * drained by a dedicated thread. The text is untrusted, so it is truncated and stripped of terminal control characters.
 * Only the beginning of a JVM crash report is kept. Thread-safe.
 */
final class OutputTail implements Runnable {
    private static final int LINES = DeathCertificate.MAX_LINES;
    private static final int LINE = DeathCertificate.MAX_LINE;
    private static final int REASON = 100;
    /** Number of bytes charged for an empty frame, so that a process cannot send such frames indefinitely. */
    private static final int MIN_FRAME_COST = 1;

    private static final int REPORT_LINES = 8;
    private static final String CRASH = "# A fatal error has been detected by the Java Runtime Environment:";
    private static final String FRAME_FOLLOWS = "# Problematic frame:";
    private static final String NATIVE = "# There is insufficient memory for the Java Runtime Environment";
    private static final String OUT_OF_MEMORY = "Terminating due to java.lang.OutOfMemoryError: ";

    private final InputStream in;
    private final long maxBytes;
    private final Runnable onExcess;
    private final Deque<String> lines = new ArrayDeque<>();
    private final StringBuilder line = new StringBuilder();
    private final long slack;
    private long total; // guarded by this, as are the next two
    private @Nullable String outOfMemory;
    private boolean outOfNativeMemory;
    private @Nullable String crash;
    private int reportLines; // lines of a crash report seen so far, or 0

    /**
     * Creates a reader for a process's standard error.
     *
     * @param maxBytes the number of bytes that the process may print during one request
     * @param slack the number of additional bytes that are tolerated, to allow for the JVM's own messages
     * @param onExcess called on the reading thread, possibly more than once, if the process prints more than that
     */
    OutputTail(InputStream in, long maxBytes, long slack, Runnable onExcess) {
        this.in = in;
        this.maxBytes = maxBytes;
        this.slack = slack;
        this.onExcess = onExcess;
    }

    @Override
    public void run() {
        byte[] buffer = new byte[8_192];
        try (in) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                if (add(n)) {
                    onExcess.run();
                }
                take(new String(buffer, 0, n, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            take("[its output could not be read to the end: " + e.getMessage() + "]");
        }
    }

    /** Adds text that a task has printed. */
    void printed(byte[] text) {
        if (add(Math.max(text.length, MIN_FRAME_COST))) {
            onExcess.run();
        }
        take(new String(text, StandardCharsets.UTF_8));
    }

    private synchronized boolean add(int count) {
        total += count;
        return total > maxBytes + slack;
    }

    /** Resets the byte count at the start of a request. */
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
        if (text.equals(SandboxProcessSettings.OUTPUT_BEGINS)) {
            lines.clear();
            return;
        }
        int dying = text.lastIndexOf(OUT_OF_MEMORY);
        if (dying >= 0) {
            outOfMemory = DeathCertificate.cleaned(text.substring(dying + OUT_OF_MEMORY.length()), REASON);
        }
        if (reportLines > REPORT_LINES) {
            return; // the rest of the report reveals details of this machine
        }
        outOfNativeMemory |= text.contains(NATIVE);
        if (reportLines > 0 || text.contains(CRASH) || text.contains(NATIVE)) {
            if (reportLines == 2 && crash == null) {
                crash = DeathCertificate.cleaned(text.replace('#', ' ').strip(), REASON);
            }
            if (crash != null && String.valueOf(lines.peekLast()).equals(FRAME_FOLLOWS)) {
                crash += " in "
                        + DeathCertificate.cleaned(text.replaceFirst("^#", "").strip(), REASON);
            }
            reportLines++;
            if (text.equals("#")) {
                return; // only separates the parts of the report
            }
        }
        lines.addLast(DeathCertificate.cleaned(text, LINE));
        if (lines.size() > LINES) {
            lines.removeFirst();
        }
    }

    /** Returns the last lines, oldest first. */
    synchronized List<String> lines() {
        List<String> all = new ArrayList<>(lines);
        if (line.length() > 0) {
            all.add(DeathCertificate.cleaned(line.toString(), LINE));
        }
        return all;
    }

    /** Returns the kind of memory that the JVM reported as exhausted when it exited, or null if it reported none. */
    synchronized @Nullable String outOfMemory() {
        return outOfMemory;
    }

    /** Returns the summary of the JVM's crash report, or null if there was none. */
    synchronized @Nullable String crash() {
        return crash;
    }

    /** Returns whether the JVM reported that it cannot allocate more memory from the operating system. */
    synchronized boolean outOfNativeMemory() {
        return outOfNativeMemory;
    }
}
