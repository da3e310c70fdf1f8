package org.gridspace.cli.program;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Trims stack traces so that they end at the program's main method, as if {@code java} had called that method directly.
 */
final class StackTraceTrimmer {
    private StackTraceTrimmer() {}

    /**
     * Removes the frames below {@code main} from an exception and from its causes and suppressed exceptions, and
     * returns the exception.
     */
    static Throwable of(Throwable thrown, Method main) {
        shorten(thrown, main, Collections.newSetFromMap(new IdentityHashMap<>()));
        return thrown;
    }

    private static void shorten(@Nullable Throwable thrown, Method main, Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return;
        }
        StackTraceElement[] frames = thrown.getStackTrace();
        for (int i = frames.length - 1; i >= 0; i--) {
            boolean isMain = frames[i].getMethodName().equals(main.getName())
                    && frames[i].getClassName().equals(main.getDeclaringClass().getName());
            if (isMain) {
                thrown.setStackTrace(Arrays.copyOf(frames, i + 1));
                break;
            }
        }
        shorten(thrown.getCause(), main, seen);
        for (Throwable each : thrown.getSuppressed()) {
            shorten(each, main, seen);
        }
    }
}
