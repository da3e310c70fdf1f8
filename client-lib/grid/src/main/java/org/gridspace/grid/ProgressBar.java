package org.gridspace.grid;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntSupplier;
import org.gridspace.annotation.Internal;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.grid.terminal.StatusLine;
import org.gridspace.grid.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * Shows {@link Progress} with its recent rate and the time left, or at the end with the average rate.
 * On a terminal, it redraws one line at most ten times per
 * second. Otherwise it prints at most one plain line every ten seconds, and one when it is closed. Thread-safe.
 */
@Internal
public final class ProgressBar {
    private static final int WIDTH = 10;
    private static final int MIN_LABEL = 16;
    private static final Duration REDRAW = Duration.ofMillis(100);
    private static final Duration REPRINT = Duration.ofSeconds(10);
    private static final String PREFIXES = "kMGTPE";

    private final StatusLine out;
    private final boolean terminal;
    private final String label;
    private final IntSupplier columns;

    @GuardedBy("this")
    private @Nullable Progress latest;

    @GuardedBy("this")
    private @Nullable Progress shown;

    @GuardedBy("this")
    private @Nullable Duration shownAt;

    @GuardedBy("this")
    private boolean isClosed;

    @GuardedBy("this")
    private long reused;

    /** Creates a bar named {@code label}. {@code terminal} specifies whether the line can be redrawn. */
    public ProgressBar(StatusLine out, boolean terminal, String label) {
        this(out, terminal, label, terminal ? Terminal::columns : () -> Integer.MAX_VALUE);
    }

    ProgressBar(StatusLine out, boolean terminal, String label, IntSupplier columns) {
        this.columns = columns;
        this.out = out;
        this.terminal = terminal;
        this.label = Texts.cleaned(label, DeathCertificate.MAX_LINE);
    }

    /** Returns whether standard error, which receives progress output, is a terminal. */
    public static boolean isTerminal() {
        return Terminal.isOn(2);
    }

    /** Shows the progress, unless the last output is recent enough. */
    public synchronized void update(Progress progress) {
        if (progress.total().orElse(-1) == 0) {
            return;
        }
        latest = progress;
        if (isDue(progress.elapsed()) && (terminal || shown == null || isNew(progress))) {
            show(progress);
        }
    }

    /** Shows an upload in place of the progress; see {@code UploadMonitor.Listener}. */
    synchronized void updateUpload(String name, long sentBytes, long totalBytes, Duration elapsed) {
        if (isDue(elapsed) && !isClosed) {
            String amount =
                    totalBytes > 0 ? Math.min(100, 100 * sentBytes / totalBytes) + " %" : (sentBytes >> 20) + " MiB";
            show(
                    fit(
                            label + ": sending " + Texts.cleaned(name, DeathCertificate.MAX_LINE) + ",",
                            new ArrayList<>(List.of(amount))),
                    elapsed);
        }
    }

    synchronized void onReused(long count) {
        reused += count;
    }

    @GuardedBy("this")
    private boolean isDue(Duration elapsed) {
        return shownAt == null
                ? terminal || elapsed.compareTo(REPRINT) >= 0
                : elapsed.minus(shownAt).compareTo(terminal ? REDRAW : REPRINT) >= 0;
    }

    /** Shows the last progress, and ends the bar's line so that subsequent output starts on a new one. */
    public synchronized void close() {
        if (latest != null && isNew(latest)) {
            show(latest);
        }
        isClosed = true;
        if (terminal) {
            out.keep(this);
        }
    }

    /** Closes the bar of work that has failures or will not be completed. */
    synchronized void stop(Progress last, long failed) {
        latest = null;
        if (shown != null || last.done() > 0) {
            String end = percent(last) == 100 ? "in " : "stopped after ";
            show(
                    line(last, (failed == 0 ? "" : count(failed) + " failed  ") + end + time(last.elapsed())),
                    last.elapsed());
        }
        close();
    }

    @GuardedBy("this")
    private boolean isNew(Progress progress) {
        return shown == null
                ? progress.done() > 0
                : progress.done() != shown.done() || !progress.total().equals(shown.total());
    }

    @GuardedBy("this")
    private void show(Progress progress) {
        shown = progress;
        String time = percent(progress) == 100
                ? "in " + time(progress.elapsed())
                : progress.timeLeft().map(left -> time(left) + " left").orElse("");
        show(line(progress, time), progress.elapsed());
    }

    @GuardedBy("this")
    private void show(String line, Duration elapsed) {
        shownAt = elapsed;
        if (terminal) {
            out.show(this, line);
        } else {
            out.print(line + System.lineSeparator());
        }
    }

    private static int percent(Progress progress) {
        long total = progress.total().orElse(0);
        return total == 0 ? 0 : (int) Math.min(100, 100.0 * progress.done() / total);
    }

    @GuardedBy("this")
    private String line(Progress progress, String state) {
        List<String> parts = new ArrayList<>();
        if (progress.total().isPresent()) {
            int filled = WIDTH * percent(progress) / 100;
            parts.add("[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] " + percent(progress) + " %");
            parts.add(count(progress.done()) + " of " + count(progress.total().getAsLong()));
        } else {
            parts.add(count(progress.done()) + " done");
        }
        if (reused > 0) {
            parts.add(count(reused) + " reused");
        }
        double perSecond = percent(progress) == 100 && !progress.elapsed().isZero()
                ? (progress.done() - reused) * 1e9 / progress.elapsed().toNanos()
                : progress.perSecond();
        if (perSecond > 0) {
            parts.add(rate(perSecond));
        }
        if (!state.isEmpty()) {
            parts.add(state);
        }
        if (progress.workers() > 0) {
            parts.add(QuantityFormat.count(progress.workers(), "worker"));
        }
        return fit(label, parts);
    }

    /** Makes a line fit by leaving out the workers, the rate and the reused results, and then by shortening the heading. */
    private String fit(String heading, List<String> parts) {
        int width = columns.getAsInt() - 1; // some terminals wrap after writing to the last column
        for (String dispensable : List.of("worker", "/", "reused")) {
            if (Terminal.widthOf(heading + " " + String.join("  ", parts)) > width) {
                parts.removeIf(part -> part.contains(dispensable));
            }
        }
        String figures = " " + String.join("  ", parts);
        return Terminal.cut(Terminal.cut(heading, Math.max(MIN_LABEL, width - figures.length())) + figures, width);
    }

    private static String count(long count) {
        return count < 10_000 ? Long.toString(count) : abbreviated(count);
    }

    private static String rate(double perSecond) {
        if (perSecond >= 1) {
            return abbreviated(perSecond) + "/s";
        }
        return perSecond * 60 >= 1 ? abbreviated(perSecond * 60) + "/min" : abbreviated(perSecond * 3600) + "/h";
    }

    /** Formats a number with two or three digits, rounded down so that unfinished work never looks complete. */
    private static String abbreviated(double number) {
        double scaled = number;
        String prefix = "";
        for (int i = 0; scaled >= 1000 && i < PREFIXES.length(); i++) {
            scaled /= 1000;
            prefix = PREFIXES.substring(i, i + 1);
        }
        return scaled < 10
                ? String.format(Locale.ROOT, "%.1f%s", Math.floor(scaled * 10) / 10, prefix)
                : (long) scaled + prefix;
    }

    private static String time(Duration time) {
        Duration rounded = time.plusMillis(999);
        if (rounded.toHours() > 0) {
            return rounded.toHours() + " h " + rounded.toMinutesPart() + " min";
        }
        return (rounded.toMinutes() > 0 ? rounded.toMinutes() + " min " : "") + rounded.toSecondsPart() + " s";
    }
}
