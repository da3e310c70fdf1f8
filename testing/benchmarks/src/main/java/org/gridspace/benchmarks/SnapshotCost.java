package org.gridspace.benchmarks;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import org.gridspace.server.engine.EngineImage;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;

/**
 * Measures the cost of engine snapshots. It reports the pause while a snapshot is captured, the speed of takes and
 * writes while pages are copied afterwards, the time to write the snapshot to a file and to restore it, and the heap
 * usage of the restored engine.
 *
 * <p>Each entry has a key and a 200-byte payload. The arguments are the number of entries (default 1,000,000), blocked
 * takes (default 100,000) and sessions (default 10,000). Each additional session stores the outcomes of 100
 * unacknowledged requests.
 */
public final class SnapshotCost {
    private static final int PAYLOAD_BYTES = 200;
    private static final int RECEIPTS = 100;
    private static final int PAUSES = 15;
    private static final int OPERATIONS = 200_000;
    private static final double MILLION = 1e6;

    private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    private final EngineDriver driver = new EngineDriver();
    private final Random random = new Random(1);
    private final int entries;

    private SnapshotCost(int entries) {
        this.entries = entries;
    }

    /** Runs the measurements. The class comment describes the arguments. */
    public static void main(String[] args) throws IOException {
        int entries = args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000;
        int waits = args.length > 1 ? Integer.parseInt(args[1]) : 100_000;
        int sessions = args.length > 2 ? Integer.parseInt(args[2]) : 10_000;
        var cost = new SnapshotCost(entries);
        cost.fill(waits, sessions);
        cost.pauses();
        cost.operations();
        cost.file();
    }

    private void fill(int waits, int sessions) {
        driver.openSessions(sessions, RECEIPTS);
        for (int i = 0; i < entries; i++) {
            driver.write(EngineDriver.entry(i, PAYLOAD_BYTES));
        }
        for (int i = 0; i < waits; i++) {
            driver.take(0, -2L - i, Long.MAX_VALUE);
        }
        print("%d entries, %d blocked takes, %d sessions with %d receipts each%n", entries, waits, sessions, RECEIPTS);
    }

    private void pauses() {
        double longest = 0;
        double first = 0;
        for (int i = 0; i < PAUSES; i++) {
            operate(1_000);
            long start = System.nanoTime();
            EngineImage image = driver.engine().image();
            double millis = (System.nanoTime() - start) / MILLION;
            first = i == 0 ? millis : first;
            longest = i == 0 ? 0 : Math.max(longest, millis);
            preventElimination(image);
        }
        print("snapshot pause: first %.1f ms, longest of the next %d: %.1f ms%n", first, PAUSES - 1, longest);
    }

    private void operations() {
        operate(OPERATIONS);
        double without = operate(OPERATIONS);
        preventElimination(driver.engine().image());
        double copying = operate(OPERATIONS);
        double copied = operate(OPERATIONS);
        print(
                "take and write: %.0f ns without a snapshot, %.0f ns for the"
                        + " first %d after a snapshot, %.0f ns later%n",
                without, copying, OPERATIONS, copied);
    }

    /** Takes entries by key and writes them back. Returns the mean time of one take and write in nanoseconds. */
    private double operate(int count) {
        long start = System.nanoTime();
        for (int i = 0; i < count; i++) {
            driver.write(driver.take(random.nextInt(entries)));
        }
        return (System.nanoTime() - start) / (double) count;
    }

    private void file() throws IOException {
        Path file = Files.createTempFile("gridspace", ".image");
        try {
            for (int i = 0; i < 3; i++) {
                write(file);
                restore(file);
            }
        } finally {
            Files.delete(file);
        }
    }

    private void write(Path file) throws IOException {
        long start = System.nanoTime();
        try (OutputStream bytes = new BufferedOutputStream(Files.newOutputStream(file))) {
            driver.engine().image().writeTo(bytes);
        }
        double millis = (System.nanoTime() - start) / MILLION;
        print("snapshot written: %.0f ms, %.0f MB%n", millis, Files.size(file) / MILLION);
    }

    private void restore(Path file) throws IOException {
        driver.replace(new SpaceEngine(1));
        long before = used();
        long start = System.nanoTime();
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            driver.replace(SpaceEngine.restore(bytes, 2, EngineLimits.DEFAULT, Polling.DEFAULT));
        }
        double millis = (System.nanoTime() - start) / MILLION;
        print(
                "snapshot restored: %.0f ms, %.0f bytes of heap per entry%n",
                millis, (used() - before) / (double) entries);
    }

    private void print(String format, Object... values) {
        out.printf(Locale.ROOT, format, values);
    }

    private static void preventElimination(EngineImage image) {
        if (image.hashCode() == 42 && image.toString().isEmpty()) {
            throw new IllegalStateException(
                    "unreachable; this check only keeps the JIT compiler from eliminating the snapshot");
        }
    }

    private static long used() {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }
}
