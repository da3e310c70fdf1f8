package org.gridspace.server.memory;

/**
 * Errors, such as {@link OutOfMemoryError}, that a thread would survive because somebody catches them, as event loops and pools do. Static
 * functions.
 */
public final class Errors {
    private Errors() {}

    /** Lets the process's handler of uncaught exceptions decide; if it isn't ended, the caller has to give up what may be half done. */
    public static void tell(Throwable thrown) {
        if (thrown instanceof Error error) {
            Thread here = Thread.currentThread();
            here.getUncaughtExceptionHandler().uncaughtException(here, error);
        }
    }

    /** The same with an error that a library has caught, and wrapped as like as not. Only for what has happened in this process: others' errors are theirs. */
    public static void tellWrapped(Throwable thrown) {
        Throwable cause = thrown;
        while (!(cause instanceof Error) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        tell(cause);
    }
}
