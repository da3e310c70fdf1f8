package org.gridspace.sandbox.runtime;

import java.io.IOException;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * Determines which policy limit, if any, caused a throwable. The operating system and the JDK identify the limit only
 * in the message text, which a task can imitate, so the worker must treat the result as a claim and not as a
 * measurement. Immutable.
 */
final class LimitClassifier {
    private static final int MAX_DEPTH = 16;

    private final boolean isConfined = !Boolean.getBoolean(SandboxProcessSettings.UNCONFINED);
    private final boolean hasPrograms = Boolean.getBoolean(SandboxProcessSettings.PROGRAMS);
    private final boolean scratch;

    /**
     * @param scratch whether the policy grants scratch space, in which case a full disk means that the scratch limit
     *     was reached
     */
    LimitClassifier(boolean scratch) {
        this.scratch = scratch;
    }

    /**
     * Returns the name of the limit that the throwable or one of its causes indicates, or null if there is none.
     * {@code getCause} may run the job's code.
     */
    @Nullable
    String limit(Throwable thrown) {
        Throwable next = thrown;
        for (int depth = 0; next != null && depth < MAX_DEPTH; depth++) {
            String limit = directLimit(next);
            if (limit != null) {
                return limit;
            }
            Throwable cause = next.getCause();
            next = cause == next ? null : cause;
        }
        return null;
    }

    private @Nullable String directLimit(Throwable thrown) {

        if (thrown instanceof BoundedByteStream.OverflowException) {
            return "result";
        }
        if (!thrown.getClass().getModule().isNamed()) {
            return null; // The job defines this exception class.
        }
        String message = thrown.getMessage();
        if (thrown instanceof OutOfMemoryError) {
            return memoryLimit(message);
        }
        return thrown instanceof IOException && message != null && isConfined ? ioLimit(message) : null;
    }

    /**
     * Classifies an {@code OutOfMemoryError}. The JVM and the class library name the exhausted resource; their native
     * code gives no message.
     */
    private static String memoryLimit(@Nullable String message) {
        if (message == null || message.equals("Map failed")) { // The JDK's file channels throw "Map failed".
            return "native-memory";
        }
        if (message.contains("direct buffer memory")) {
            return "direct-memory";
        }
        if (message.contains("native thread")) {
            return "threads";
        }
        return message.contains("Metaspace") || message.contains("Compressed class space") ? "metaspace" : "memory";
    }

    private @Nullable String ioLimit(String message) {
        if (message.endsWith("File too large")) {
            return "file-size";
        }
        if (message.startsWith("Cannot run program")) {
            return hasPrograms ? null : "processes";
        }
        return scratch && message.endsWith("No space left on device") ? "scratch" : null;
    }
}
