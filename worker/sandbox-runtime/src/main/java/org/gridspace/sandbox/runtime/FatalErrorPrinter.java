package org.gridspace.sandbox.runtime;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Prints the error that makes the sandbox runtime exit. It bypasses {@code System.err} and does not lock the throwable,
 * because a task may hold either monitor forever. Stateless.
 */
final class FatalErrorPrinter {
    private FatalErrorPrinter() {}

    /** Prints the error as one line. The caller must then halt the process. */
    static void print(Throwable reason) {
        FileOutputStream error = new FileOutputStream(FileDescriptor.err);
        try {
            error.write((line(reason) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The worker has closed the pipe.
        }
    }

    private static String line(Throwable reason) {
        boolean own = reason.getClass().getClassLoader() == FatalErrorPrinter.class.getClassLoader();
        return own ? reason.toString() : ExceptionReporter.line(reason);
    }
}
