package org.gridspace.vocabulary.heap;

import java.util.List;

/** What processes tell each other of a shared object's class: its name, and a sum of its fields. */
public final class SharedType {
    private static final char MARK = ';'; // no class has it in its name

    private SharedType() {}

    /** What is told of a class with these fields. */
    public static String of(String className, List<String> fields) {
        return className
                + MARK
                + Integer.toHexString(String.join("\n", fields).hashCode()); // which is the same in every JVM
    }

    /** The name of the class of which that was told. */
    public static String className(String type) {
        int end = type.indexOf(MARK);
        return end < 0 ? type : type.substring(0, end);
    }
}
