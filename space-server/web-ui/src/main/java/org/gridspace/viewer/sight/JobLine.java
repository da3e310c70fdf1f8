package org.gridspace.viewer.sight;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A job. What isn't known is -1: of masters of the first release, which say nothing about their jobs, and of spaces that can't be looked into. Immutable.
 *
 * @param job its identity
 * @param name what people call it
 * @param space where its tasks are
 * @param client who has submitted it: program, process, machine; empty if that isn't known
 * @param state {@code open}, {@code over}, or {@code lost} if its program has ended without a word
 * @param forMillis how long it has lasted
 * @param overMillis how long it has been over
 * @param submitted how many tasks there have been
 * @param returned how many have returned
 * @param running how many a worker has
 * @param waiting how many nobody has
 * @param failed how many have failed
 * @param cancelled how many were cancelled or taken back
 * @param waitsFor why nothing goes on, though tasks wait: a sentence or two; else null
 */
public record JobLine(
        UUID job,
        String name,
        String space,
        String client,
        String state,
        long forMillis,
        long overMillis,
        int submitted,
        int returned,
        int running,
        int waiting,
        int failed,
        int cancelled,
        @Nullable String waitsFor) {
    /** A state: there may be something to do. */
    public static final String OPEN = "open";

    /** A state: its program has said that it's over. */
    public static final String OVER = "over";

    /** A state: its program has gone without saying so. */
    public static final String LOST = "lost";

    /** How long ago it began. */
    public long ageMillis() {
        return Math.max(0, forMillis) + Math.max(0, overMillis);
    }

    /** Whether there may be something to do. */
    public boolean isOpen() {
        return state.equals(OPEN);
    }
}
