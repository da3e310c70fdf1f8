package org.gridspace.former.logging;

import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** What Log4j 2's API learns in a sandbox about its surroundings, where it takes each refusal for an error. Thread-safe. */
public final class TaskSystem {
    private static final String JAVA = "java.version";

    private TaskSystem() {}

    /** None: tasks may see only some. */
    public static Properties getProperties() {
        return new Properties();
    }

    /** A property that tasks may see; otherwise null. */
    public static @Nullable String getProperty(String name) {
        return getProperty(name, null);
    }

    /** A property that tasks may see; otherwise that value. */
    public static @Nullable String getProperty(String name, @Nullable String otherwise) {
        try {
            return System.getProperty(name, otherwise);
        } catch (SecurityException e) {
            return name.equals(JAVA) ? Runtime.version().toString() : otherwise;
        }
    }

    /** Nothing. */
    public static Map<String, String> getenv() {
        return Map.of();
    }

    /** Nothing. */
    public static @Nullable String getenv(String name) {
        return null;
    }

    /** One that knows classes only by their names. */
    public static StackWalker getInstance(StackWalker.Option option) {
        return StackWalker.getInstance();
    }

    /** The class of that name which the task's code sees, or this one. */
    public static Class<?> getDeclaringClass(StackWalker.StackFrame frame) {
        try {
            return Class.forName(frame.getClassName(), false, TaskSystem.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError | SecurityException e) {
            return TaskSystem.class;
        }
    }
}
