package org.gridspace.grid;

import org.gridspace.weaving.GridspaceClassDetector;

/**
 * Finds the application class that calls the grid, for example to create an executor or to request a named shared
 * object, which may contain instances of that application's classes. Stateless.
 */
final class CallerFinder {
    private static final StackWalker CALLERS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private CallerFinder() {}

    /**
     * Returns the nearest class on the current thread's stack that belongs neither to the JDK's bootstrap classes nor
     * to Gridspace.
     */
    static Class<?> callerClass() {
        return CALLERS.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(callerClass -> callerClass.getClassLoader() != null
                                && !GridspaceClassDetector.has(callerClass.getName()))
                        .findFirst())
                .orElse(CallerFinder.class);
    }
}
