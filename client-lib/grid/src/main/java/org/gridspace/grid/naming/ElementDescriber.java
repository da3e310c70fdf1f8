package org.gridspace.grid.naming;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes the elements of a job that has its own terms for them, as {@code gridspace each} has. If the JVM exits during
 * such a job, the program itself says how far the work has got. Thread-safe.
 */
public interface ElementDescriber {
    /** A job that accepts a describer. */
    interface Target {
        /** Sets the describer. Called before the first task is submitted. */
        void describeWith(ElementDescriber describer);
    }

    /**
     * A failure that an element has returned as its value.
     *
     * @param cause failures with the same cause are shown together
     * @param details returns the text to show in place of a stack trace; called only for the first of a cause
     */
    record Failure(String cause, Supplier<String> details) {}

    /** Returns what an element is called, such as "command". */
    String noun();

    /** Returns the number of the first element. */
    int firstNumber();

    /** Returns the number of batches that a mapping keeps in flight at least, because their results are small; or 0. */
    int minWindow();

    /** Returns the failure for which a result stands, or null if it is a success. */
    @Nullable
    Failure failureIn(@Nullable Object result);
}
