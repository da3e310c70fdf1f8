package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs short shell commands. */
final class ShellCommands {
    private ShellCommands() {}

    /**
     * Runs a script with {@code sh}, stopping at the first command that fails, and returns its output.
     *
     * @throws IOException if a command fails; the message contains the output
     */
    static String run(String script) throws IOException {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException(output.isEmpty() ? "command failed: " + script : output);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a shell command", e);
        }
        return output;
    }
}
