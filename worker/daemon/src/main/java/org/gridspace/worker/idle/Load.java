package org.gridspace.worker.idle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * How many processors other programs keep busy. Linux counts the time of what runs at a lowered priority apart, as this worker's tasks do: so
 * neither they count, nor those of another such worker. Confined to one thread.
 */
final class Load {
    private static final long WINDOW_MILLIS = 1_000;
    private static final int MILLIS_A_TICK = 10;

    private final Path stat;
    private final LongSupplier ownMillis;
    private final Deque<Sample> samples = new ArrayDeque<>();

    private record Sample(long atMillis, long usedMillis) {}

    /** @param ownMillis what this process has used so far */
    Load(Path root, LongSupplier ownMillis) {
        this.stat = root.resolve("proc/stat");
        this.ownMillis = ownMillis;
    }

    /** In the last second; nothing before one has passed. */
    double look(long nowMillis) throws IOException {
        var now = new Sample(nowMillis, userMillis() - ownMillis.getAsLong());
        Sample then = null;
        while (!samples.isEmpty() && nowMillis - samples.element().atMillis >= WINDOW_MILLIS) {
            then = samples.remove();
        }
        if (then != null) {
            samples.addFirst(then);
        }
        samples.add(now);
        return then == null
                ? 0
                : Math.max(0, (double) (now.usedMillis - then.usedMillis) / (nowMillis - then.atMillis));
    }

    private long userMillis() throws IOException {
        try (var lines = Files.newBufferedReader(stat)) {
            String[] words = String.valueOf(lines.readLine()).split(" +", 3);
            if (words.length < 3 || !words[1].matches("\\d{1,17}")) {
                throw new IOException(stat + " isn't as Linux has it");
            }
            return MILLIS_A_TICK * Long.parseLong(words[1]);
        }
    }
}
