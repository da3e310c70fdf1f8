package org.gridspace.viewer.words;

import java.util.List;

/**
 * Why a request waits, or would: a sentence, then the proof. The same for every reader. Immutable.
 *
 * @param level {@code bad}: it can't be served as things are; {@code warn}: somebody holds what it wants; {@code ok}: that's how it should be
 * @param says the cause, in a sentence or two
 * @param more what follows from it, and what would help; maybe empty
 * @param wanted what is asked for
 * @param arguments the same as arguments of {@code gridspace why SPACE}, for a shell
 * @param fields names of the columns of {@code nearest}
 * @param nearest what comes closest, the demands themselves first
 * @param checks what was looked at
 */
public record Verdict(
        String level,
        String says,
        String more,
        String wanted,
        String arguments,
        List<String> fields,
        List<Near> nearest,
        List<Check> checks) {
    /** It can't be served as things are. */
    public static final String BAD = "bad";
    /** It will be when somebody lets go. */
    public static final String WARN = "warn";
    /** Nothing is wrong. */
    public static final String OK = "ok";

    /** Puts levels in order, the worst first. */
    public static int rank(String level) {
        return level.equals(BAD) ? 0 : level.equals(WARN) ? 1 : 2;
    }

    /** Copies the lists. */
    public Verdict {
        fields = List.copyOf(fields);
        nearest = List.copyOf(nearest);
        checks = List.copyOf(checks);
    }

    /**
     * An entry that comes close.
     *
     * @param entry its number; 0 for the demands themselves
     * @param cells the columns' values
     * @param hits which columns keep it from matching
     */
    public record Near(long entry, List<String> cells, List<Integer> hits) {
        /** Copies the lists. */
        public Near {
            cells = List.copyOf(cells);
            hits = List.copyOf(hits);
        }
    }

    /**
     * Something that was looked at.
     *
     * @param level how it is
     * @param what what was looked at
     * @param result what was found
     */
    public record Check(String level, String what, String result) {}
}
