package org.gridspace.client.consumer;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one attempt, wherever its handler has run. A consumer decides only by a verdict's type and components, and never
 * by the text of its reason, which a handler can choose freely. Sandboxes load this type from the program's class path.
 */
public sealed interface Verdict {
    /** These results replace the entry. */
    record Handled(Collection<?> results) implements Verdict {}

    /** The attempt has failed, and counts. {@code thrown} is the handler's exception, if there is one. */
    record Failed(String reason, @Nullable Throwable thrown, Cause cause) implements Verdict {
        /** Creates an ordinary failure without an exception. */
        public Failed(String reason) {
            this(reason, null, Cause.ORDINARY);
        }
    }

    /** The entry is dead at once. {@code thrown} is the handler's exception, if there is one. */
    record Rejected(String reason, @Nullable Throwable thrown) implements Verdict {}

    /**
     * The entry returns after a delay, and no attempt counts.
     *
     * @param isRequested whether the handler has asked for this; otherwise, the entry cannot be handled at present
     */
    record Postponed(String reason, long delayMillis, boolean isRequested) implements Verdict {
        /** Creates a postponement of ten seconds that the handler has not asked for. */
        public Postponed(String reason) {
            this(reason, 10_000, false);
        }
    }

    /** The entry returns to the space at once, and no attempt counts. */
    record Returned() implements Verdict {}

    /** Tells whether a failure concerns more than its entry. */
    enum Cause {
        /** Nothing suggests that other entries are affected. */
        ORDINARY,
        /** The heap was used up, which also fails the handlers that share it. */
        OUT_OF_MEMORY,
        /** The handler is a command whose program cannot be found or executed. */
        CANNOT_START;

        /** Returns the cause of a failure with this exception. */
        public static Cause of(Throwable thrown) {
            return causesOf(thrown).stream().anyMatch(OutOfMemoryError.class::isInstance) ? OUT_OF_MEMORY : ORDINARY;
        }
    }

    /** An exception with which a handler decides about its entry. */
    interface Decision {
        /** Returns the verdict on a handler that has thrown the given exception, which is this one or is caused by it. */
        Verdict verdict(Throwable thrown);
    }

    /** Returns the verdict on a handler that has returned. Gridspace's own handlers may return a list of just their verdict. */
    static Verdict ofReturned(@Nullable Collection<?> results) {
        if (results == null) {
            return new Failed("the handler returned null; return List.of() to write nothing");
        }
        return results instanceof List<?> list && list.size() == 1 && list.get(0) instanceof Verdict verdict
                ? verdict
                : new Handled(results);
    }

    /**
     * Returns the verdict on a handler that has thrown.
     *
     * @param caller the class that has called the handler
     */
    static Verdict ofThrown(Throwable thrown, Class<?> caller) {
        Verdict decided = decidedBy(thrown);
        return decided != null ? decided : new Failed(StackTraces.summary(thrown, caller), thrown, Cause.of(thrown));
    }

    /** Returns the exception for a handler that has exceeded its time limit, and has the given stack. */
    static TimeoutException timeout(long limitMillis, StackTraceElement[] stack) {
        var timeout = new TimeoutException("the handler has not finished within "
                + (limitMillis % 1_000 == 0 ? limitMillis / 1_000 + " s" : limitMillis + " ms"));
        timeout.setStackTrace(stack);
        return timeout;
    }

    /** Returns the verdict of the outermost {@link Decision} among an exception and its causes, or null if there is none. */
    static @Nullable Verdict decidedBy(Throwable thrown) {
        for (Throwable each : causesOf(thrown)) {
            if (each instanceof Decision decision) {
                return decision.verdict(thrown);
            }
        }
        return null;
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // a program's exception may override its methods
    private static List<Throwable> causesOf(Throwable thrown) {
        try {
            return StackTraces.causes(thrown);
        } catch (RuntimeException | StackOverflowError e) {
            return List.of(thrown);
        }
    }
}
