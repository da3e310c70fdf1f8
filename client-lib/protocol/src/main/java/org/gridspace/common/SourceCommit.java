package org.gridspace.common;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Identifies the commit from which the {@code gridspace} command was built. Stateless. */
public final class SourceCommit {
    /** The build writes this file only into the command's jar, so that a new commit does not rebuild all modules. */
    private static final String RESOURCE = "/META-INF/gridspace/commit.txt";

    private static final String UNKNOWN = "unknown";

    private SourceCommit() {}

    /** Returns the commit and its date, such as {@code 1a2b3c4d5 of 2026-01-31}, or {@code unknown}. */
    public static String describe() {
        try (InputStream in = SourceCommit.class.getResourceAsStream(RESOURCE)) {
            return in == null ? UNKNOWN : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
