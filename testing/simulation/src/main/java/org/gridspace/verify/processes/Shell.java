package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Commands of the operating system that are over at once. */
final class Shell {
    private Shell() {}

    /**
     * Runs a script with {@code sh}, which ends at its first command that fails.
     *
     * @throws IOException if one does, with what it said
     */
    static String run(String script) throws IOException {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException(said.isEmpty() ? "failed: " + script : said);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return said;
    }
}
