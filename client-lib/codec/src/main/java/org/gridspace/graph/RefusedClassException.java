package org.gridspace.graph;

import java.io.ObjectStreamException;
import java.util.Arrays;

/**
 * Signals that an object graph from an untrusted writer contains a class or object that is not allowed. Such content is
 * read only if the writer is trusted or the user has accepted the class by name.
 */
public final class RefusedClassException extends ObjectStreamException {
    private static final long serialVersionUID = 1L;
    private static final int LIBRARY_PACKAGE_DEPTH = 3;

    private final String problem;

    /** @param reason continues a sentence whose subject is the class */
    RefusedClassException(Class<?> type, String reason) {
        super(type.getName() + " " + reason
                + ". To accept it from untrusted workers, add the job option acceptResults(\"" + pattern(type) + "\")");
        problem = type.getName() + " " + reason;
    }

    private RefusedClassException(String problem) {
        super(problem);
        this.problem = problem;
    }

    /** Returns the refusal of an object that has a Kryo serializer. */
    static RefusedClassException ofKryo(Class<?> type) {
        return new RefusedClassException(
                type.getName()
                        + " has a Kryo serializer, which never reads the bytes of an untrusted worker. Return its content instead, or use the job option trustedWorkersOnly()");
    }

    /** Returns the refusal of a record whose constructor changes a component each time it runs. */
    static RefusedClassException ofChangedComponent(Class<?> type, String component) {
        return new RefusedClassException("The constructor of " + type.getName() + " would change the component `"
                + component
                + "` of a record from an untrusted worker, although it has already run in the task. Move the"
                + " conversion to a static factory method, or use trustedWorkersOnly()");
    }

    /** Returns the message without the job option, for data that belongs to no job. */
    public String problem() {
        return problem;
    }

    /** Returns the refusal of a class that is not on the allow-list. */
    public static RefusedClassException notAllowed(Class<?> type) {
        if (type.isArray()) {
            return notAllowed(type.getComponentType());
        }
        return new RefusedClassException(type, "is not among the classes that untrusted workers may send");
    }

    /** Returns the name of a JDK class, or the main package of a library, whose classes usually depend on each other. */
    private static String pattern(Class<?> type) {
        if (ClassLayout.isJdk(type) || type.getPackageName().isEmpty()) {
            return type.getName();
        }
        String[] parts = type.getPackageName().split("\\.", -1);
        int depth = LIBRARY_PACKAGE_DEPTH + (type.getName().startsWith("org.apache.commons.") ? 1 : 0);
        return String.join(".", Arrays.copyOf(parts, Math.min(depth, parts.length))) + ".**";
    }
}
