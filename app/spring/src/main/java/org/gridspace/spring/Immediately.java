package org.gridspace.spring;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Allows direct writes and removals on the {@code TypedSpace} bean inside a Spring transaction. They take effect at once, and a
 * rollback does not undo them. To follow the transaction, use {@link SpaceOutbox} instead. Thread-safe.
 *
 * <pre>{@code
 * Immediately.run(() -> space.write(new Attempt(account), TypedSpace.FOREVER));
 * }</pre>
 */
@PublicApi
public final class Immediately {
    private static final ThreadLocal<Boolean> IS_ALLOWED = ThreadLocal.withInitial(() -> false);

    private Immediately() {}

    /**
     * Code with a result.
     *
     * @param <T> the class of the result
     * @param <E> the checked exception that the code throws, if any
     */
    @FunctionalInterface
    public interface Call<T extends @Nullable Object, E extends Exception> {
        /** Runs the code, and returns its result. */
        T call() throws E;
    }

    /**
     * Code without a result.
     *
     * @param <E> the checked exception that the code throws, if any
     */
    @FunctionalInterface
    public interface Action<E extends Exception> {
        /** Runs the code. */
        void run() throws E;
    }

    /** Runs code on this thread with direct calls allowed, and returns its result. */
    public static <T extends @Nullable Object, E extends Exception> T call(Call<T, E> code) throws E {
        boolean wasAllowed = IS_ALLOWED.get();
        IS_ALLOWED.set(true);
        try {
            return code.call();
        } finally {
            IS_ALLOWED.set(wasAllowed);
        }
    }

    /** Runs code on this thread with direct calls allowed. */
    public static <E extends Exception> void run(Action<E> code) throws E {
        call(() -> {
            code.run();
            return true;
        });
    }

    static boolean isAllowed() {
        return IS_ALLOWED.get();
    }
}
