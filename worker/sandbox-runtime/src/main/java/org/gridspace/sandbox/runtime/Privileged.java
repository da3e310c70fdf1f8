package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import org.jspecify.annotations.Nullable;

/**
 * Runs actions with the runtime's permissions, even if the job's code is on the stack. Any job code that an action calls
 * still has the job's permissions. Stateless.
 */
@SuppressWarnings("removal") // needed while supported Java versions have a security manager
final class Privileged {
    private Privileged() {}

    static <T extends @Nullable Object> T get(PrivilegedAction<T> action) {
        return AccessController.doPrivileged(action);
    }

    static void run(Runnable action) {
        get(() -> {
            action.run();
            return true;
        });
    }

    /** Throws the action's own exception. */
    static <T extends @Nullable Object> T call(PrivilegedExceptionAction<T> action) throws Exception {
        try {
            return AccessController.doPrivileged(action);
        } catch (PrivilegedActionException e) {
            throw e.getException();
        }
    }

    /** Wraps the action's other checked exceptions in an {@code IOException}. */
    static <T extends @Nullable Object> T callIo(PrivilegedExceptionAction<T> action) throws IOException {
        try {
            return AccessController.doPrivileged(action);
        } catch (PrivilegedActionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }
}
