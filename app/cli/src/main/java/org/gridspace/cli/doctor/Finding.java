package org.gridspace.cli.doctor;

import java.util.Locale;

/**
 * The result of one check. Immutable.
 *
 * @param check what was checked, such as {@code disk}
 * @param message what the check has found
 * @param remedy what the user can do; may be empty unless the status is a warning or a problem
 */
public record Finding(String check, Status status, String message, String remedy) {
    /** The outcome of a check. {@code toString} returns the name in lower case. */
    public enum Status {
        /** The check has passed. */
        OK,
        /** The check was not possible or not needed. */
        SKIPPED,
        /** Gridspace works, but with a restriction. */
        WARNING,
        /** Something does not work. */
        PROBLEM;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Finding ok(String check, String message) {
        return new Finding(check, Status.OK, message, "");
    }

    static Finding skipped(String check, String message, String remedy) {
        return new Finding(check, Status.SKIPPED, message, remedy);
    }

    static Finding warning(String check, String message, String remedy) {
        return new Finding(check, Status.WARNING, message, remedy);
    }

    static Finding problem(String check, String message, String remedy) {
        return new Finding(check, Status.PROBLEM, message, remedy);
    }
}
