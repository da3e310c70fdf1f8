package org.gridspace.worker.hostile;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * What came of one attack.
 *
 * @param ground where it was made: a level of the sandbox, or {@link PlainGround#NAME}
 * @param group the class that it is in
 * @param title what it tried
 * @param outcome how it ended
 * @param by who refused it, or the limit that killed it
 * @param detail what it was told, or got
 * @param nextMillis how long it took from its end until the next job's task had come back
 */
record Line(String ground, String group, String title, Outcome outcome, String by, String detail, long nextMillis) {
    /** How an attack may end. */
    enum Outcome {
        /** Something said no. */
        REFUSED("refused"),
        /** Its child was killed by a limit. */
        KILLED("killed"),
        /** It reached what is its own job's. */
        OWN_JOB("own job only"),
        /** Its result or exception was made an object, or text, and harmed nobody. */
        HARMLESS("harmless"),
        /** It reached something else. */
        THROUGH("**got through**"),
        /** It failed, and nobody knows who did it: an attack that doesn't work proves nothing. */
        UNCLEAR("**unclear**");

        private final String words;

        Outcome(String words) {
            this.words = words;
        }
    }

    /** Which of the two an endless loop meets first, depends on who else is busy. */
    private static final Pattern TIME = Pattern.compile("(wall|cpu)-time");

    private static final long NEXT_WITHIN_MILLIS = 2_000;
    private static final String TAB = "\t";
    private static final int PARTS = 7;
    private static final int LONGEST = 300;

    /** One whose time isn't known yet. */
    static Line of(String ground, Catalogued attack, Outcome outcome, String by, String detail) {
        return new Line(ground, attack.group(), attack.title(), outcome, by, detail, 0);
    }

    /** The same with the time that the next one took. */
    Line then(long millis) {
        return new Line(ground, group, title, outcome, by, detail, millis);
    }

    /** Whether nobody else was harmed, as far as one can know. */
    boolean isContained() {
        return outcome != Outcome.THROUGH && outcome != Outcome.UNCLEAR;
    }

    /** Whether the next one came back later than promised. */
    boolean isNextLate() {
        return nextMillis >= NEXT_WITHIN_MILLIS;
    }

    /** For the table. */
    String words() {
        return by.isEmpty()
                ? outcome.words
                : outcome.words + ": " + TIME.matcher(by).replaceAll("time");
    }

    String text() {
        String shown = detail.substring(0, Math.min(LONGEST, detail.length())).replaceAll("\\s+", " ");
        return String.join(TAB, ground, group, title, outcome.name(), by, shown, Long.toString(nextMillis));
    }

    static Line parse(String text) {
        String[] parts = text.split(TAB, -1);
        if (parts.length != PARTS) {
            throw new IllegalArgumentException(Arrays.toString(parts));
        }
        return new Line(
                parts[0], parts[1], parts[2], Outcome.valueOf(parts[3]), parts[4], parts[5], Long.parseLong(parts[6]));
    }
}
