package org.gridspace.grid;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Shows {@link Progress} with its rate and the time left. On a terminal, it redraws one line at most ten times per
 * second. Otherwise it prints at most one plain line every ten seconds, and one when it is closed. Thread-safe.
 */
@Internal
public final class ProgressBar {
    private static final int WIDTH = 10;
    private static final Duration REDRAW = Duration.ofMillis(100);
    private static final Duration REPRINT = Duration.ofSeconds(10);
    private static final String PREFIXES = "kMGTPE";

    private final StatusLine out;
    private final boolean terminal;
    private final String label;
    private @Nullable Progress latest; // guarded by this, as are the fields below
    private @Nullable Progress shown;

    /** Creates a bar named {@code label}. {@code terminal} specifies whether the line can be redrawn. */
    public ProgressBar(StatusLine out, boolean terminal, String label) {
        this.out = out;
        this.terminal = terminal;
        this.label = label;
    }

    /** Returns whether standard error, which receives progress output, is a terminal. */
    public static boolean isTerminal() {
        try {
            if ("dumb".equals(System.getenv("TERM"))) {
                return false;
            }
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException | SecurityException e) {
            return System.console() != null;
        }
    }

    /** Shows the progress, unless the last output is recent enough. */
    public synchronized void update(Progress progress) {
        if (progress.total().orElse(-1) == 0) {
            return;
        }
        latest = progress;
        Duration since = shown == null ? progress.elapsed() : progress.elapsed().minus(shown.elapsed());
        boolean isDue = terminal
                ? shown == null || since.compareTo(REDRAW) >= 0
                : isNew(progress) && since.compareTo(REPRINT) >= 0;
        if (isDue) {
            show(progress);
        }
    }

    /** Shows the last progress, and ends the bar's line so that subsequent output starts on a new one. */
    public synchronized void close() {
        if (latest != null && isNew(latest)) {
            show(latest);
        }
        if (terminal) {
            out.keep();
        }
    }

    private boolean isNew(Progress progress) {
        return shown == null
                ? progress.done() > 0
                : progress.done() != shown.done() || !progress.total().equals(shown.total());
    }

    private void show(Progress progress) {
        shown = progress;
        if (terminal) {
            out.show(line(progress));
        } else {
            out.print(line(progress) + System.lineSeparator());
        }
    }

    private static int percent(Progress progress) {
        long total = progress.total().orElse(0);
        return total == 0 ? 0 : (int) Math.min(100, 100.0 * progress.done() / total);
    }

    private String line(Progress progress) {
        List<String> parts = new ArrayList<>();
        if (progress.total().isPresent()) {
            int filled = WIDTH * percent(progress) / 100;
            parts.add("[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] " + percent(progress) + " %");
            parts.add(count(progress.done()) + " of " + count(progress.total().getAsLong()));
        } else {
            parts.add(count(progress.done()) + " done");
        }
        if (progress.perSecond() > 0) {
            parts.add(rate(progress.perSecond()));
        }
        if (percent(progress) == 100) {
            parts.add("in " + time(progress.elapsed()));
        } else {
            progress.timeLeft().ifPresent(left -> parts.add(time(left) + " left"));
        }
        if (progress.workers() > 0) {
            parts.add(progress.workers() + (progress.workers() == 1 ? " worker" : " workers"));
        }
        return label + " " + String.join("  ", parts);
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
