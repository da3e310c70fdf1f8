package org.gridspace.verify.processes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Who was given which entry of a space. Thread-safe. */
final class Ledger {
    private final Map<Long, List<String>> holders = new TreeMap<>();

    /** The space has acknowledged an entry with this number. */
    synchronized void written(long number) {
        holders.put(number, new ArrayList<>());
    }

    /** Somebody who lives has it. */
    synchronized void given(long number, String holder) {
        holders.computeIfAbsent(number, unknown -> new ArrayList<>(List.of("somebody before")))
                .add(holder);
    }

    /** Whether there are entries that nobody has. */
    synchronized boolean misses() {
        return holders.values().stream().anyMatch(List::isEmpty);
    }

    /** How many entries somebody has. */
    synchronized long count(String holder) {
        return holders.values().stream().filter(some -> some.contains(holder)).count();
    }

    /** What is wrong, an entry a line. */
    synchronized List<String> wrongs() {
        List<String> wrongs = new ArrayList<>();
        holders.forEach((number, some) -> {
            if (some.isEmpty()) {
                wrongs.add("entry " + number + " is lost");
            } else if (some.size() > 1) {
                wrongs.add("entry " + number + " was given to " + String.join(", then to ", some));
            }
        });
        return wrongs;
    }
}
