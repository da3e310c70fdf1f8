package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Checks each claim in the diagnoses of random blocked requests against spaces whose contents are fully known. It can
 * also run as a program: {@code TrueWords 10000 100000} checks 10,000 blocked requests in spaces of up to 100,000
 * entries, and exits with status 1 if a claim is false. An optional third argument gives the seed of a run to repeat.
 */
final class TrueWords {
    private static final int IN_ONE_SPACE = 40;

    private final long seed;
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Integer> kinds = new TreeMap<>();
    private int told;

    TrueWords(long seed) {
        this.seed = seed;
    }

    /**
     * Diagnoses {@code waits} requests in spaces of up to {@code mostEntries} entries, and returns the false claims.
     */
    List<String> faults(int waits, int mostEntries) {
        for (long space = seed; told < waits; space++) {
            var random = new Random(space * 0x9e37_79b9_7f4a_7c15L);
            int entries = (int) Math.pow(mostEntries, random.nextDouble());
            var asking = new RandomWaits(random, entries);
            for (int i = 0; i < IN_ONE_SPACE; i++) {
                RandomWaits.Told next = asking.next();
                if (next != null) {
                    note(next, "seed " + space + ", " + entries + " entries, question " + i + ": ");
                }
            }
        }
        return faults;
    }

    private void note(RandomWaits.Told next, String where) {
        boolean isWait = next.verdict() != null
                && !next.verdict().finding().title().startsWith("The request would be served immediately");
        told += isWait ? 1 : 0;
        next.faults().forEach(fault -> faults.add(where + next.question() + ": " + fault));
        String kind = next.verdict() == null
                ? "served meanwhile"
                : next.verdict().finding().level() + " "
                        + next.verdict().finding().title().replaceAll("“[^”]*”|[\\d,]+", "_");
        kinds.merge(kind, 1, Integer::sum);
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // command-line program
    public static void main(String[] arguments) {
        long seed = arguments.length > 2 ? Long.parseLong(arguments[2]) : System.nanoTime();
        var words = new TrueWords(seed);
        List<String> faults = words.faults(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        words.kinds.forEach((kind, count) -> System.out.println(count + "  " + kind));
        faults.forEach(System.out::println);
        System.out.println(words.told + " verdicts of seed " + seed + ", " + faults.size() + " faults");
        System.exit(faults.isEmpty() ? 0 : 1);
    }
}
