package org.gridspace.cache;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a job's result cache. Immutable.
 *
 * @param dataVersion vouches for the files and servers that tasks reach by name; null if nothing does
 */
public record CacheSettings(String name, @Nullable String dataVersion, Rules rules) {
    /** If this system property is {@code true}, each job without a cache of its own has one under the job's name. */
    public static final String PROPERTY = "gridspace.cache";

    /** Adapts the cache to the elements and results of a job's mappings. */
    public interface Rules {
        /** Takes elements and results as they are. */
        Rules PLAIN = new Rules() {};

        /** Returns the value that determines the result of an element. */
        default @Nullable Object keyOf(@Nullable Object element) {
            return element;
        }

        /** Returns whether a result is a success. */
        default boolean keeps(@Nullable Object result) {
            return true;
        }

        /** Returns whether the result of an earlier run may be delivered for an element, which otherwise runs again. */
        default boolean canReuse(@Nullable Object element, @Nullable Object result) {
            return true;
        }

        /** Returns what to deliver for a result of an earlier run. */
        default @Nullable Object reused(@Nullable Object result) {
            return result;
        }
    }

    /** Refuses an empty name. */
    public CacheSettings {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of a cache must not be empty");
        }
    }
}
