package org.gridspace.verify.processes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which hosts keep the space and which one leads it, by what they log. Thread-safe. */
final class Leadership {
    private static final Pattern FOUNDED = Pattern.compile("Space " + Host.SPACE + " \\((\\S+)\\) at ");
    private static final Pattern LEADS = Pattern.compile("space (\\S+): this replica leads");
    private static final Pattern KEPT = Pattern.compile("space (\\S+) is kept at (\\S+), too");

    private static final Pattern LEVEL = Pattern.compile("space (\\S+) is at level (\\d+)");
    private static final Pattern DOUBTS = Pattern.compile("space (\\S+): this host has missed something of it");

    private final Map<String, Integer> levels = new HashMap<>();
    private final Map<String, Term> terms = new HashMap<>();
    private final Map<String, Set<String>> members = new HashMap<>();
    private String space = "";
    private int doubts;

    /**
     * The time of one leader.
     *
     * @param host who leads
     * @param sinceNanos from when on, as {@link System#nanoTime} has it
     */
    record Term(int host, long sinceNanos) {}

    /** What a host has logged. */
    synchronized void heard(int host, String line) {
        Matcher founded = FOUNDED.matcher(line);
        Matcher leads = LEADS.matcher(line);
        Matcher kept = KEPT.matcher(line);
        Matcher level = LEVEL.matcher(line);
        Matcher doubted = DOUBTS.matcher(line);
        if (founded.find()) {
            space = founded.group(1);
        } else if (leads.find()) {
            terms.put(leads.group(1), new Term(host, System.nanoTime()));
        } else if (level.find()) {
            levels.put(level.group(1), Integer.parseInt(level.group(2)));
        } else if (doubted.find()) {
            doubts += doubted.group(1).equals(space) ? 1 : 0;
        } else if (kept.find()) {
            members.computeIfAbsent(kept.group(1), any -> new HashSet<>()).add(kept.group(2));
        }
    }

    /** The last one that began.
     *
     * @throws IllegalStateException if nobody has led the space yet
     */
    synchronized Term term() {
        Term term = terms.get(space);
        if (term == null) {
            throw new IllegalStateException("nobody leads the space yet");
        }
        return term;
    }

    /** Its level: the first one, as long as nobody has said more. */
    synchronized int level() {
        return levels.getOrDefault(space, 1);
    }

    /** How many times a host has said that it has missed something of the space. */
    synchronized int doubts() {
        return doubts;
    }

    /** How many hosts were found to keep it beside its own. */
    synchronized int others() {
        return members.getOrDefault(space, Set.of()).size();
    }
}
