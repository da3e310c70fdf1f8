package org.gridspace.vocabulary.heap;

import java.util.List;

/**
 * Builds the descriptor by which processes identify the class of a shared object: the class name and a hash of its
 * fields.
 */
public final class SharedClassDescriptor {
    private static final char SEPARATOR = ';'; // cannot occur in a class name

    private SharedClassDescriptor() {}

    /** Returns the descriptor of a class with the given fields. */
    public static String of(String className, List<String> fields) {
        return className
                + SEPARATOR
                + Integer.toHexString(String.join("\n", fields).hashCode()); // the same in every JVM
    }

    /** Returns the class name in a descriptor. */
    public static String className(String type) {
        int end = type.indexOf(SEPARATOR);
        return end < 0 ? type : type.substring(0, end);
    }
}
