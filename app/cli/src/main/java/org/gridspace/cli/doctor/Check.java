package org.gridspace.cli.doctor;

import org.gridspace.admin.finding.Finding;

/** Creates the results of checks. The cause of each is what was checked, such as {@code disk}. */
final class Check {
    private Check() {}

    /** The check has passed. */
    static Finding ok(String check, String message) {
        return Finding.of(check, Finding.OK, message, "", "");
    }

    /** The check was not possible or not needed. */
    static Finding skipped(String check, String message, String remedy) {
        return Finding.of(check, Finding.UNCERTAIN, message, "", remedy);
    }

    /** Gridspace works, but with a restriction. */
    static Finding warning(String check, String message, String remedy) {
        return Finding.of(check, Finding.WARN, message, "", remedy);
    }

    /** Something does not work. */
    static Finding problem(String check, String message, String remedy) {
        return Finding.of(check, Finding.BAD, message, "", remedy);
    }
}
