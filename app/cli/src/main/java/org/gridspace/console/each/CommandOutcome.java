package org.gridspace.console.each;

import java.io.Serializable;

/** The result of passing one entry to a command of {@code consume}. Immutable. */
public sealed interface CommandOutcome {
    /** A command that ran for one entry has succeeded, with this standard output. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Output(byte[] bytes) implements CommandOutcome, Serializable {}

    /**
     * The command has failed or was ended.
     *
     * @param mayBeLate whether the command may have failed before this entry reached it
     * @param cannotStart whether the exit code is that for a program that cannot be found or executed
     */
    record Failure(String reason, boolean mayBeLate, boolean cannotStart) implements CommandOutcome, Serializable {
        /** Creates a failure that has no exit code. */
        public Failure(String reason, boolean mayBeLate) {
            this(reason, mayBeLate, false);
        }
    }

    /** A command that stays running has answered. */
    non-sealed interface Answer extends CommandOutcome {}
}
