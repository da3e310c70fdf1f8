package org.gridspace.grid;

import org.gridspace.weaving.GridClasses;

/** The program that asks a grid for something by name: what it keeps there may have objects of its classes. */
final class AskingProgram {
    private static final StackWalker CALLERS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private AskingProgram() {}

    /** The class whose code has called this library, on this thread. */
    static Class<?> type() {
        return CALLERS.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(type -> type.getClassLoader() != null && !GridClasses.has(type.getName()))
                        .findFirst())
                .orElse(AskingProgram.class);
    }
}
