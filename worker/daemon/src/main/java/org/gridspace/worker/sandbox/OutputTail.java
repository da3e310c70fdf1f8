package org.gridspace.worker.sandbox;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last lines of a sandbox process's output. Task output arrives in frames, and the JVM's standard error is
 * drained by a dedicated thread. The text is untrusted, so it is truncated and stripped of terminal control characters.
 * Only the beginning of a JVM crash report is kept. Thread-safe.
 */
final class OutputTail implements Runnable {
    private static final int LINES = DeathCertificate.MAX_LINES;
    private static final int LINE = DeathCertificate.MAX_LINE;
    private static final int MAX_NATIVE_LINE = 8_192;
    private static final int REASON = 100;
    /** Number of bytes charged for an empty frame, so that a process cannot send such frames indefinitely. */
    private static final int MIN_FRAME_COST = 1;

    private static final int REPORT_LINES = 8;
    private static final String CRASH = "# A fatal error has been detected by the Java Runtime Environment:";
    private static final String FRAME_FOLLOWS = "# Problematic frame:";
    private static final String NATIVE = "# There is insufficient memory for the Java Runtime Environment";
    private static final String OUT_OF_MEMORY = "Aborting due to java.lang.OutOfMemoryError: ";
    private static final String FRAMES_FOLLOW = "Java frames:";

    /** A line of a crash report that names an interpreted or a compiled method. */
    private static final Pattern FRAME = Pattern.compile("[jJ] +(?:\\d+%? +)?(?:c[12] +|jvmci +)?([^ (]+)\\(.*");

    private static final int MAX_FRAMES = 64;

    /** The mark precedes the reply, so only a process that has tampered with its standard error makes the worker wait this long. */
    private static final long OUTPUT_END_MILLIS = 5_000;

    private final InputStream in;
    private final long maxBytes;
    private final Runnable onExcess;

    @GuardedBy("this")
    private final Deque<String> lines = new ArrayDeque<>();

    @GuardedBy("this")
    private final StringBuilder line = new StringBuilder();

    private final StringBuilder nativeLine = new StringBuilder(); // confined to the reading thread
    private final long slack;

    @GuardedBy("this")
    private long total;

    @GuardedBy("this")
    private @Nullable String outOfMemory;

    @GuardedBy("this")
    private boolean outOfNativeMemory;

    @GuardedBy("this")
    private @Nullable String crash;

    @GuardedBy("this")
    private final List<String> frames = new ArrayList<>(); // of the thread that has crashed

    @GuardedBy("this")
    private boolean isInFrames;

    @GuardedBy("this")
    private boolean hasTaskOutput;

    @GuardedBy("this")
    private boolean hasOutputEnded;

    private volatile @Nullable Consumer<String> onNativeLine;

    @GuardedBy("this")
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
        char[] buffer = new char[8_192];
        try (var reader = new InputStreamReader(in, StandardCharsets.UTF_8)) {
            for (int n = reader.read(buffer); n >= 0; n = reader.read(buffer)) {
                String text = new String(buffer, 0, n);
                if (add(text.getBytes(StandardCharsets.UTF_8).length)) {
                    onExcess.run();
                }
                takeNative(text);
            }
        } catch (IOException e) {
            take("[its output could not be read to the end: " + e.getMessage() + "]");
        }
        if (!nativeLine.isEmpty()) {
            endNativeLine(nativeLine.toString());
        }
    }

    /** Sets the receiver of the lines that native code and other programs print, or null for none. */
    void forwardTo(@Nullable Consumer<String> receiver) {
        onNativeLine = receiver;
    }

    private void takeNative(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isEnd = c == SandboxProcessSettings.OUTPUT_ENDS;
            if (c == '\n' || isEnd && !nativeLine.isEmpty()) {
                endNativeLine(nativeLine.toString());
                nativeLine.setLength(0);
            } else if (!isEnd && nativeLine.length() < MAX_NATIVE_LINE) {
                nativeLine.append(c);
            }
            if (isEnd) {
                endOutput();
            }
        }
    }

    private void endNativeLine(String text) {
        Consumer<String> receiver = onNativeLine;
        if (endLine(text.substring(0, Math.min(text.length(), LINE))) && receiver != null) {
            receiver.accept(text);
        }
    }

    private synchronized void endOutput() {
        hasOutputEnded = true;
        notifyAll();
    }

    /** Waits until the process has marked the end of the current task's output. */
    synchronized void awaitEndOfOutput() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(OUTPUT_END_MILLIS);
        while (!hasOutputEnded && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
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

    /** Resets the byte count, the crash report and the previous task's output at the start of a request. */
    synchronized void begin() {
        if (hasTaskOutput) { // it would pass for the cause of the next task's death
            hasTaskOutput = false;
            lines.clear();
            line.setLength(0);
        }
        total = 0;
        hasOutputEnded = false;
        reportLines = 0; // The process is alive, so any report was that of a program that it had started.
        crash = null;
        outOfMemory = null;
        outOfNativeMemory = false;
        frames.clear();
    }

    private synchronized void take(String text) {
        hasTaskOutput = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                keep(line.toString()); // It may arrive after the start of a crash report.

                line.setLength(0);
            } else if (line.length() < LINE) {
                line.append(c);
            }
        }
    }

    /** Returns whether the line is ordinary output, rather than a message of the runtime or a part of a crash report. */
    private synchronized boolean endLine(String text) {
        if (text.equals(SandboxProcessSettings.OUTPUT_BEGINS)) {
            lines.clear();
            return false;
        }
        int dying = text.lastIndexOf(OUT_OF_MEMORY);
        if (dying >= 0) {
            outOfMemory = Texts.cleaned(text.substring(dying + OUT_OF_MEMORY.length()), REASON);
            reportLines = REPORT_LINES + 1; // nothing else has gone wrong
            return false;
        } else if (reportLines > REPORT_LINES) {
            addFrame(text);
            return false; // the rest of the report reveals details of this machine
        }
        outOfNativeMemory |= text.contains(NATIVE);
        if (reportLines > 0 || text.contains(CRASH) || text.contains(NATIVE)) {
            if (reportLines == 2 && crash == null) {
                crash = Texts.cleaned(text.replace('#', ' ').strip(), REASON);
            }
            if (crash != null && String.valueOf(lines.peekLast()).equals(FRAME_FOLLOWS)) {
                crash += " in " + Texts.cleaned(text.replaceFirst("^#", "").strip(), REASON);
            }
            reportLines++;
            if (text.equals("#")) {
                return false; // only separates the parts of the report
            }
        }
        keep(text);
        return reportLines == 0 && !text.equals("#");
    }

    @GuardedBy("this")
    private void keep(String text) {
        lines.addLast(Texts.cleaned(text, LINE));
        if (lines.size() > LINES) {
            lines.removeFirst();
        }
    }

    @GuardedBy("this")
    private void addFrame(String text) {
        Matcher frame = FRAME.matcher(text);
        isInFrames = text.startsWith(FRAMES_FOLLOW)
                || isInFrames && !text.isEmpty() && !text.contains("org.gridspace.sandbox.runtime.");
        if (isInFrames
                && frames.size() < MAX_FRAMES
                && frame.matches()
                && !frame.group(1).contains("$$Lambda")) {
            frames.add("\tat " + frame.group(1) + "(Unknown Source)");
        }
    }

    /** Returns the stack of the thread in which the JVM has crashed or run out of memory, or null if it reported none. */
    synchronized @Nullable String stack() {
        return frames.isEmpty() ? null : "The thread that failed\n" + String.join("\n", frames);
    }

    /** Returns the last lines, oldest first. */
    synchronized List<String> lines() {
        List<String> all = new ArrayList<>(lines);
        if (line.length() > 0) {
            all.add(Texts.cleaned(line.toString(), LINE));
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
