package org.gridspace.task.heap;

import java.util.List;
import java.util.Optional;

/**
 * Checks that Gridspace has rewritten (woven) the bytecode of a shared class and of all its superclasses, and caches
 * the first class that is not woven. The fields of an unwoven class would not be shared between processes. Thread-safe.
 */
final class UnwovenClassCheck extends ClassValue<Optional<Class<?>>> {
    private static final UnwovenClassCheck INSTANCE = new UnwovenClassCheck();

    private UnwovenClassCheck() {}

    /**
     * Prevents the instantiation of a class that is not fully woven.
     *
     * @throws IllegalStateException if the class or a superclass is not woven; the message explains how to weave it
     */
    static void requireWoven(Class<?> type) {
        Optional<Class<?>> found = INSTANCE.get(type);
        if (found.isPresent()) {
            throw new IllegalStateException("the shared class " + found.get().getName()
                    + " is not woven, so its fields would not be shared with other processes. If the"
                    + " class contains something that cannot be shared, the log names it and an"
                    + " alternative. Otherwise, start the program with \"gridspace run\", start"
                    + " Java with -javaagent:gridspace-client.jar, or add the weave and"
                    + " weave-tests goals of gridspace-maven-plugin to the build");
        }
    }

    @Override
    protected Optional<Class<?>> computeValue(Class<?> type) {
        Class<?> each = type;
        while (each != null && each.getSuperclass() != HeapObject.class) {
            if (!List.of(each.getInterfaces()).contains(Woven.class)) {
                return Optional.of(each);
            }
            each = each.getSuperclass();
        }
        return Optional.empty();
    }
}
