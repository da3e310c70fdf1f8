package org.gridspace.common;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Runs a program without input, and reads its short output. Stateless. */
public final class ProgramOutput {
    private static final int MAX_BYTES = 1 << 20;

    private ProgramOutput() {}

    /** Returns the output, or an empty string if the program cannot be started. */
    public static String of(ProcessBuilder program) {
        return of(program, 0);
    }

    /**
     * Returns the output, or an empty string if the program cannot be started or does not end in time.
     *
     * @param timeoutMillis the time limit, or 0 for none
     */
    public static String of(ProcessBuilder program, long timeoutMillis) {
        try {
            Process process = program.start();
            try (InputStream out = process.getInputStream()) {
                process.getOutputStream().close();
                boolean isLate = timeoutMillis > 0 && !process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS);
                return isLate ? "" : new String(out.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
