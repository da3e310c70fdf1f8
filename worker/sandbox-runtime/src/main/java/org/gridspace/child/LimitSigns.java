package org.gridspace.child;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Tells which limit of the policy a throwable is the sign of. The operating system and the JDK tell it by a text only, and
 * a task can throw what has the same text; so this is the child's word to its worker, not a measurement. Immutable.
 */
final class LimitSigns {
    private static final int MAX_DEPTH = 16;

    private final boolean scratch;

    /** @param scratch whether the policy grants scratch space, so that a full disk is that one */
    LimitSigns(boolean scratch) {
        this.scratch = scratch;
    }

    /**
     * The limit that the throwable, or what caused it, is a sign of; null for anything else. Asks throwables of the job's
     * for their cause: to be called with the job's rights.
     */
    @Nullable
    String limit(Throwable thrown) {
        Throwable next = thrown;
        for (int depth = 0; next != null && depth < MAX_DEPTH; depth++) {
            String limit = own(next);
            if (limit != null) {
                return limit;
            }
            Throwable cause = next.getCause();
            next = cause == next ? null : cause;
        }
        return null;
    }

    private @Nullable String own(Throwable thrown) {
        if (thrown instanceof LimitReached reached) {
            return reached.limit();
        }
        if (thrown instanceof BoundedBytes.Full) {
            return "result";
        }
        if (!thrown.getClass().getModule().isNamed()) {
            return null; // of the job's own
        }
        String message = thrown.getMessage();
        if (thrown instanceof OutOfMemoryError) {
            return ofMemory(message);
        }
        return thrown instanceof IOException && message != null ? ofFiles(message) : null;
    }

    /** The JVM and the class library say what is used up; native code of theirs that was given no memory says nothing. */
    private static String ofMemory(@Nullable String message) {
        if (message == null || message.equals("Map failed")) { // the second by the JDK's file channels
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

    private @Nullable String ofFiles(String message) {
        if (message.endsWith("File too large")) {
            return "file-size";
        }
        if (message.startsWith("Cannot run program")) {
            return "processes";
        }
        return scratch && message.endsWith("No space left on device") ? "scratch" : null;
    }
}
