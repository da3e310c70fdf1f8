package org.gridspace.examples.drift;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Prints the table of detected signals. For a generated recording, also checks that the search found every signal that
 * was added.
 *
 * @param hits all hits, strongest first
 * @param planted the signals that were added to a generated recording; empty if the user supplied the recording
 */
record SignalReport(List<DetectedSignal> hits, List<Transmitter> planted, SearchParameters plan) {
    private static final int MAX_LINES = 50;

    /** Prints one line per drifting signal, one line per planted signal that was missed, and a summary. */
    void print(PrintWriter out, Path picture) {
        List<DetectedSignal> signals =
                hits.stream().filter(hit -> !hit.isStationary(plan)).toList();
        if (!signals.isEmpty()) {
            out.println("  #    frequency Hz    drift Hz/s     S/N" + (planted.isEmpty() ? "" : "   planted"));
        }
        for (int i = 0; i < Math.min(signals.size(), MAX_LINES); i++) {
            DetectedSignal hit = signals.get(i);
            String known = planted.isEmpty() ? "" : isPlanted(hit) ? "   yes" : "   no";
            out.println(format(
                    "%3d  %,14.1f  %+12.3f  %6.1f%s", i + 1, hit.frequency(), hit.drift(), hit.signalToNoise(), known));
        }
        for (Transmitter missed :
                planted.stream().filter(signal -> !isFound(signal)).toList()) {
            out.println(format("     %,14.1f  %+12.3f  missed", missed.frequency(), missed.drift()));
        }
        out.println(format(
                "drift: %d %s in %.1f s of a %,.0f Hz band%s; %d without drift ignored as interference",
                signals.size(),
                signals.size() == 1 ? "signal" : "signals",
                plan.seconds(),
                plan.rate(),
                signals.isEmpty() ? "" : ", shown in " + picture,
                hits.size() - signals.size()));
    }

    /** Returns whether every planted signal was found. */
    boolean isComplete() {
        return planted.stream().allMatch(this::isFound);
    }

    private boolean isFound(Transmitter signal) {
        return hits.stream().anyMatch(hit -> signal.matches(hit, plan));
    }

    private boolean isPlanted(DetectedSignal hit) {
        return planted.stream().anyMatch(signal -> signal.matches(hit, plan));
    }

    private static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
