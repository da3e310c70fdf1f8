package org.gridspace.verify.processes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * How the hosts of some spaces are killed together, and come back.
 *
 * @param takings what happens in each space just before
 * @param awayMillis until the hosts are started again
 * @param takesClientAlong whether a client that has taken everything is killed, too, before it has confirmed that; then there are no other takings
 */
record Outage(List<Taking> takings, long awayMillis, boolean takesClientAlong) {
    /** The last take begins so long after the first one may, and then comes the end. */
    static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int MANY_THREADS = 20;
    private static final int MOST_LEASES = 4;
    /** One client in so many dies. */
    private static final int DOOMED = 5;

    /**
     * Takes from one space.
     *
     * @param threads how many threads a client has: one takes a single entry, several go on until the space is gone
     * @param beforeNanos how long before the end they begin
     */
    record Taking(int threads, long beforeNanos) {}

    static Outage random(Random random, int spaces, long leaseMillis) {
        List<Taking> takings = new ArrayList<>();
        for (int i = 0; i < spaces; i++) {
            takings.add(
                    new Taking(random.nextBoolean() ? 1 : MANY_THREADS, (long) (random.nextDouble() * LONGEST_NANOS)));
        }
        return new Outage(
                takings, (long) (random.nextDouble() * MOST_LEASES * leaseMillis), random.nextInt(DOOMED) == 0);
    }

    @Override
    public String toString() {
        long crowded = takings.stream().filter(taking -> taking.threads() > 1).count();
        String clients = takesClientAlong
                ? "with a client that has confirmed nothing"
                : String.format(
                        Locale.ROOT,
                        "right after takes by %d clients with one thread and %d with %d",
                        takings.size() - crowded,
                        crowded,
                        MANY_THREADS);
        return String.format(Locale.ROOT, "killed %s, away for %.1f s", clients, awayMillis / 1e3);
    }
}
