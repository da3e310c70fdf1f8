package org.gridspace.task.heap;

import java.util.List;
import java.util.Optional;

/** Of a class of shared objects and its superclasses, the first that isn't woven, if any: its fields would be each process's own. Thread-safe. */
final class UnwovenClass extends ClassValue<Optional<Class<?>>> {
    private static final UnwovenClass IN = new UnwovenClass();

    private UnwovenClass() {}

    /**
     * Lets nobody make an object of such a class.
     *
     * @throws IllegalStateException that says what weaves it
     */
    static void refuse(Class<?> type) {
        Optional<Class<?>> found = IN.get(type);
        if (found.isPresent()) {
            throw new IllegalStateException(
                    "the shared class "
                            + found.get().getName()
                            + " isn't woven, so its fields would be this process's own. If it has what can't be shared, the log says so, and what to use instead. Else start the program by \"gridspace run\", or Java with"
                            + " -javaagent:gridspace-client.jar, or let Maven weave its project: gridspace-maven-plugin does, with the goals weave and weave-tests");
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
